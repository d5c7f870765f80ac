package io.gokafka.objects.s3;

import io.gokafka.api.config.Settings;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.tck.objects.ObjectStoreContract;
import io.gokafka.tck.objects.S3Mock;
import io.gokafka.tck.objects.S3Mode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract, on a mock with the differences of each kind of server. */
@Tag("long")
@ParameterizedClass
@EnumSource
final class S3ModesContractTest extends ObjectStoreContract {
    @SuppressWarnings("ImmutableEnumChecker") // nothing changes the arrays
    enum Server {
        AMAZON(
                S3Mode.WEB_IDENTITY,
                S3Mode.ASSUMED_ROLE,
                S3Mode.OTHER_REGION,
                S3Mode.DEMANDS_KMS_KEY,
                S3Mode.OBJECT_LOCK,
                S3Mode.HIDES_MISSING_KEYS),
        GCS(S3Mode.IGNORES_CONDITIONS, S3Mode.DELETES_ONLY_PRESENT_KEYS, S3Mode.REFUSES_SDK_CHECKSUMS),
        R2(S3Mode.THROTTLES_SAME_KEY, S3Mode.REFUSES_SDK_CHECKSUMS),
        BACKBLAZE(S3Mode.REFUSES_CONDITIONS, S3Mode.DEMANDS_AES256),
        MINIO_OR_CEPH(S3Mode.PRIVATE_CA, S3Mode.BEHIND_PROXY, S3Mode.NO_ENCRYPTION);

        private final S3Mode[] modes;

        Server(S3Mode... modes) {
            this.modes = modes;
        }
    }

    private static final Map<Server, S3Mock> MOCKS = new EnumMap<>(Server.class);

    private final Server server;

    S3ModesContractTest(Server server) {
        this.server = server;
    }

    @BeforeAll
    static void startMocks(@TempDir Path folder) throws IOException {
        for (Server each : Server.values()) {
            MOCKS.put(each, new S3Mock(folder, each.modes));
        }
    }

    @AfterAll
    static void stopMocks() throws IOException {
        for (S3Mock mock : MOCKS.values()) {
            mock.close();
        }
        MOCKS.clear();
    }

    @Override
    protected ObjectStore open(String name) {
        return openUrl("s3://" + S3Mock.BUCKET + "/" + name);
    }

    @Override
    protected ObjectStore openMissing() {
        return openUrl("s3://missing/prod");
    }

    private ObjectStore openUrl(String url) {
        return new S3StoreProvider()
                .open(
                        URI.create(url),
                        new Settings(Objects.requireNonNull(MOCKS.get(server)).settings()));
    }
}
