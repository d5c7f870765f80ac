package io.gokafka.objects.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.objects.s3.FaultyProxy.Fault;
import io.gokafka.tck.objects.ObjectStoreContract;
import io.gokafka.tck.objects.SeaweedFs;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class S3StoreTest extends ObjectStoreContract {
    private static final ByteBuffer CONTENT = StandardCharsets.UTF_8.encode("some bytes of an object");

    private static @Nullable SeaweedFs server;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startServer(@TempDir Path data) throws IOException {
        server = new SeaweedFs(data);
    }

    @AfterAll
    static void stopServer() {
        Optional.ofNullable(server).ifPresent(SeaweedFs::close);
    }

    private static ObjectStore open(String url, Map<String, String> changed) {
        Map<String, String> settings =
                new HashMap<>(Objects.requireNonNull(server).settings());
        settings.putAll(changed);
        return new S3StoreProvider().open(URI.create(url), new Settings(settings));
    }

    @Override
    protected ObjectStore open(String name) {
        return open("s3://" + SeaweedFs.BUCKET + "/" + name, Map.of());
    }

    @Override
    protected ObjectStore openMissing() {
        return open("s3://missing/prod", Map.of());
    }

    private static FaultyProxy newProxy() throws IOException {
        return new FaultyProxy(Objects.requireNonNull(server).port());
    }

    private static ObjectStore behind(FaultyProxy proxy) {
        return behind(proxy, "20s");
    }

    private static ObjectStore behind(FaultyProxy proxy, String timeout) {
        return open(
                "s3://" + SeaweedFs.BUCKET + "/" + UUID.randomUUID(),
                Map.of(
                        S3Settings.ENDPOINT.name(),
                        "http://127.0.0.1:" + proxy.port(),
                        S3Settings.TIMEOUT.name(),
                        timeout));
    }

    private static String refusal(ObjectStore store) {
        ObjectStoreException failure = assertThrows(ObjectStoreException.class, () -> store.read("k", 0, 1));
        assertFalse(failure.mayPass(), failure.getMessage());
        return String.valueOf(failure.getMessage());
    }

    @Test
    void aWrongKeyIsNamedWithoutTheKeyAndARotatedKeyWorksAtOnce() throws Exception {
        Path file = Files.writeString(
                folder.resolve("key"),
                "[default]\r\naws_access_key_id = test\r\naws_secret_access_key = wrong-secret\r\n");
        try (ObjectStore store =
                open("s3://" + SeaweedFs.BUCKET, Map.of(CredentialSettings.FILE.name(), file.toString()))) {
            String wrong = refusal(store);
            assertTrue(wrong.contains("the access key is invalid") && !wrong.contains("wrong-secret"), wrong);

            Files.writeString(file, "wrong-secret");
            String malformed = refusal(store);
            assertTrue(malformed.contains("must contain the lines") && !malformed.contains("wrong-secret"), malformed);

            Files.writeString(
                    file,
                    "# aws_access_key_id=old\nAWS_ACCESS_KEY_ID=test\nAWS_SECRET_ACCESS_KEY=\"" + SeaweedFs.SECRET
                            + "\"");
            assertEquals(Optional.empty(), store.read("k", 0, 1));
        }
    }

    @Test
    void aMissingBucketIsNamed() {
        try (ObjectStore store = openMissing()) {
            assertTrue(refusal(store).contains("create bucket missing"));
        }
    }

    @Test
    void noCredentialIsLookedUpWithoutASetting() {
        assertThrows(
                ConfigException.class,
                () -> open("s3://" + SeaweedFs.BUCKET, Map.of(CredentialSettings.FILE.name(), "")));
    }

    /** The proxy alone answers here, because the server may need longer than the short timeout. */
    @Test
    void aStallIsTriedAgain() throws Exception {
        try (FaultyProxy proxy = newProxy();
                ObjectStore store = behind(proxy, "2s")) {
            proxy.next(Fault.STALL, Fault.WHOLE_ANSWER);
            store.put("k", CONTENT);
            proxy.next(Fault.STALL_IN_ANSWER, Fault.WHOLE_ANSWER);
            assertEquals(Optional.of(StandardCharsets.UTF_8.encode("abc")), store.read("k", 0, 100));
            assertTrue(proxy.hasMadeAllFaults());
        }
    }

    @Test
    void aLostAnswerAndABusyServerAreTriedAgain() throws Exception {
        try (FaultyProxy proxy = newProxy();
                ObjectStore store = behind(proxy)) {
            proxy.next(Fault.LOSE_ANSWER, Fault.BUSY);
            store.put("k", CONTENT);
            proxy.next(Fault.BUSY, Fault.LOSE_ANSWER);
            assertEquals(Optional.of(CONTENT), store.read("k", 0, 100));

            proxy.next(Fault.NONE, Fault.LOSE_ANSWER);
            assertTrue(store.putIfAbsent("claim", CONTENT));
            assertTrue(proxy.hasMadeAllFaults());
        }
    }

    @Test
    void noAnswerIsNoMissingObject() throws Exception {
        try (FaultyProxy proxy = newProxy();
                ObjectStore store = behind(proxy)) {
            proxy.next(Fault.BUSY, Fault.LOSE_ANSWER, Fault.BUSY);
            assertTrue(assertThrows(ObjectStoreException.class, () -> store.read("k", 0, 1))
                    .mayPass());
        }
    }

    @Test
    void anUploadWithAFlippedBitIsNotStored() throws Exception {
        try (FaultyProxy proxy = newProxy();
                ObjectStore store = behind(proxy)) {
            proxy.next(Fault.FLIP_REQUEST, Fault.FLIP_REQUEST, Fault.FLIP_REQUEST);
            assertTrue(assertThrows(ObjectStoreException.class, () -> store.put("k", CONTENT))
                    .mayPass());
            assertEquals(Optional.empty(), store.read("k", 0, 100));
        }
    }

    @Test
    void anAnswerThatIgnoresTheRangeIsRefused() throws Exception {
        try (FaultyProxy proxy = newProxy();
                ObjectStore store = behind(proxy)) {
            proxy.next(Fault.WHOLE_ANSWER);
            assertThrows(ObjectStoreException.class, () -> store.read("k", 1, 3));
        }
    }
}
