package io.gokafka.objects.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.tck.objects.S3Mock;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which responses to a write are retried, and which count as success. */
final class S3RetriesTest {
    private static final ByteBuffer CONTENT = StandardCharsets.UTF_8.encode("content");

    private final S3Mock mock;
    private final FaultyProxy proxy;
    private final ObjectStore store;

    S3RetriesTest(@TempDir Path folder) throws IOException {
        mock = new S3Mock(folder);
        Map<String, String> settings = new HashMap<>(mock.settings());
        proxy = new FaultyProxy(URI.create(settings.getOrDefault(S3Settings.ENDPOINT.name(), ""))
                .getPort());
        settings.put(S3Settings.ENDPOINT.name(), "http://127.0.0.1:" + proxy.port());
        store = new S3StoreProvider().open(URI.create("s3://bucket/prod"), new Settings(settings));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
        proxy.close();
        mock.close();
    }

    private static String error(String code) {
        return code.isEmpty() ? "" : "<?xml version=\"1.0\"?><Error><Code>" + code + "</Code></Error>";
    }

    @ParameterizedTest
    @CsvSource({"408,''", "409,OperationAborted", "400,IncompleteBody", "200,InternalError"})
    void anUploadIsRepeatedAfterATransientResponse(int status, String code) throws InterruptedException {
        proxy.respond(status, "ETag: \"1\"\r\n", error(code));
        store.put("k", CONTENT);
        assertEquals(Optional.of(CONTENT), store.read("k", 0, 100));
    }

    @ParameterizedTest
    @CsvSource({"408,did not arrive in time", "200,without an ETag"})
    void theCallerMayTryAgainAfterTheLastAttempt(int status, String reason) {
        for (int attempt = 0; attempt < 3; attempt++) {
            proxy.respond(status, "", "");
        }
        ObjectStoreException failure = assertThrows(ObjectStoreException.class, () -> store.put("k", CONTENT));
        assertTrue(failure.mayPass() && failure.toString().contains(reason), failure.toString());
    }

    @Test
    void aDeletionIsRepeatedAfterAnErrorDocument() throws InterruptedException {
        store.put("k", CONTENT);
        proxy.respond(200, "", error("InternalError"));
        store.delete("k");
        assertEquals(Optional.empty(), store.read("k", 0, 100));
    }

    @Test
    void aPermanentErrorIsNotRetried() {
        proxy.respond(400, "", error("InvalidArgument"));
        assertFalse(assertThrows(ObjectStoreException.class, () -> store.put("k", CONTENT))
                .mayPass());
    }
}
