package io.gokafka.tck.objects;

import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * An S3 server on loopback, with one bucket. The program {@code weed} is in the directory that the system property {@value #PROGRAMS}
 * names, or in {@code target/object-stores/bin}.
 */
public final class SeaweedFs implements AutoCloseable {
    /** The system property that names the program's directory. */
    public static final String PROGRAMS = "gokafka.it.object-stores";

    /** The bucket that exists. */
    public static final String BUCKET = "bucket";

    /** The secret of the access key {@code test}. */
    public static final String SECRET = "test-secret-key";

    private final Process process;
    private final Path credentials;
    private final int port = FreePorts.next();

    /** Starts the server in an empty directory. Skips the test when the program is missing, except in CI. */
    public SeaweedFs(Path folder) throws IOException {
        Path weed = Path.of(System.getProperty(PROGRAMS, "target/object-stores/bin"), "weed")
                .toAbsolutePath();
        Assumptions.assumeTrue(
                Files.isExecutable(weed) || "true".equals(System.getenv("CI")),
                "NOT TESTED: SeaweedFS is not installed");
        credentials = Files.writeString(
                Files.createDirectories(folder).resolve("credentials"),
                "aws_access_key_id=test\naws_secret_access_key=" + SECRET + "\n");
        int filer = FreePorts.next();
        // The default address is not loopback, and some versions send telemetry by default.
        List<String> command = new ArrayList<>(List.of(
                weed.toString(),
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=256",
                "-volume.max=100",
                "-volume.preStopSeconds=0",
                "-filer.port=" + filer,
                "-s3",
                "-s3.port=" + port,
                "-s3.port.iceberg=0"));
        Stream.of(
                        "master.port",
                        "master.port.grpc",
                        "volume.port",
                        "volume.port.grpc",
                        "filer.port.grpc",
                        "s3.port.grpc")
                .forEach(flag -> command.add("-" + flag + "=" + FreePorts.next()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("weed.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "AWS_EC2_METADATA_DISABLED",
                        "true",
                        "AWS_ACCESS_KEY_ID",
                        "test",
                        "AWS_SECRET_ACCESS_KEY",
                        SECRET));
        process = builder.start();
        try {
            Await.until("SeaweedFS has the bucket", () -> answers("POST", filer, "/buckets/" + BUCKET + "/"));
            Await.until("SeaweedFS serves S3", () -> answers("GET", port, "/healthz"));
        } catch (AssertionError e) {
            close();
            throw e;
        }
    }

    private static boolean answers(String method, int port, String path) {
        try {
            HttpURLConnection http = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
            http.setRequestMethod(method);
            http.setReadTimeout(5_000);
            return http.getResponseCode() < 300 || http.getResponseCode() == HttpURLConnection.HTTP_CONFLICT;
        } catch (IOException e) {
            return false;
        }
    }

    /** The port of the S3 protocol. */
    public int port() {
        return port;
    }

    /** The settings with which a broker reaches the server. */
    public Map<String, String> settings() {
        return Map.of(
                "object-store.s3.endpoint",
                "http://127.0.0.1:" + port,
                "object-store.s3.credentials-file",
                credentials.toAbsolutePath().toString());
    }

    /** Suspends the server's process so that it responds to nothing, or resumes it. */
    public void setFrozen(boolean isFrozen) throws IOException, InterruptedException {
        new ProcessBuilder("kill", isFrozen ? "-STOP" : "-CONT", Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
