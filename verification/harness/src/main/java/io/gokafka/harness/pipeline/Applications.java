package io.gokafka.harness.pipeline;

import io.gokafka.harness.fault.Fault;
import io.gokafka.kit.process.Ports;
import io.gokafka.pipeline.Text;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two Connect workers and two Streams instances, and what their operator does. For one thread. */
public final class Applications implements AutoCloseable {
    private static final int INSTANCES = 2;
    private static final Duration REST_TIMEOUT = Duration.ofSeconds(10);

    /** A status whose first state, that of the connector or task itself, is FAILED. */
    private static final Pattern FAILED = Pattern.compile("[^}]*\"state\":\"FAILED\"");

    private final List<Application> workers = new ArrayList<>();
    private final List<Application> streams = new ArrayList<>();
    private final List<URI> restAddresses = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int requests;

    /**
     * Writes their settings, and starts nothing.
     *
     * @param root the folder of the project
     * @param folder the folder of the run
     */
    public Applications(Path root, Path folder, String bootstrap) throws IOException {
        Path built = root.resolve("verification/pipeline/target");
        String classPath = built + "/*:" + built + "/lib/*";
        for (int i = 1; i <= INSTANCES; i++) {
            URI rest = URI.create("http://127.0.0.1:" + Ports.next());
            restAddresses.add(rest);
            workers.add(new Application(
                    folder.resolve("connect" + i),
                    classPath,
                    "org.apache.kafka.connect.cli.ConnectDistributed",
                    ApplicationSettings.worker(bootstrap, rest)));
            streams.add(new Application(
                    folder.resolve("streams" + i),
                    classPath,
                    "io.gokafka.pipeline.TextStreams",
                    ApplicationSettings.streams(bootstrap)));
        }
    }

    private List<Application> all() {
        return Stream.concat(workers.stream(), streams.stream()).toList();
    }

    /** Starts the processes that do not run. */
    public void start() throws IOException {
        for (Application application : all()) {
            application.start();
        }
    }

    /** Whether the next worker in turn has started. */
    public boolean isConnectReady() throws InterruptedException {
        return send("GET", "/health", "").isPresent();
    }

    /** Creates the connector, and says whether Connect has taken it. */
    public boolean write(Text text) throws InterruptedException {
        String json = ApplicationSettings.connector(text).entrySet().stream()
                .map(setting -> "\"" + setting.getKey() + "\":\"" + setting.getValue() + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        return send("PUT", "/connectors/text/config", json).isPresent();
    }

    /** Starts again what has ended or failed. Connect fails a task whose transaction has timed out, and leaves it to the operator. */
    public void revive() throws IOException, InterruptedException {
        start();
        // One by one: a request for all goes through the config topic, and Connect 4.4 refuses it for good
        // on a worker that has lost and regained the group's leadership.
        restartIfFailed("/connectors/text");
        for (int task = 0; task < Text.PARTITIONS; task++) {
            restartIfFailed("/connectors/text/tasks/" + task);
        }
    }

    private void restartIfFailed(String path) throws InterruptedException {
        if (send("GET", path + "/status", "")
                .filter(status -> FAILED.matcher(status).lookingAt())
                .isPresent()) {
            var _ = send("POST", path + "/restart", "");
        }
    }

    /** The answer of the next worker in turn; empty unless the request has succeeded. */
    private Optional<String> send(String method, String path, String json) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        restAddresses.get(requests++ % INSTANCES).resolve(path))
                .timeout(REST_TIMEOUT)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() / 100 == 2 ? Optional.of(answer.body()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the worker is starting or rebalancing, and the caller asks again
        }
    }

    /** A fault of a Streams instance, and one of a Connect worker. */
    public List<Fault> faults() {
        return List.of(new ApplicationFault("streams", streams), new ApplicationFault("connect", workers));
    }

    /** Errors in their logs that no fault explains. */
    public List<String> errors() throws IOException {
        List<String> errors = new ArrayList<>();
        for (Application application : all()) {
            errors.addAll(application.errors());
        }
        return errors;
    }

    @Override
    public void close() throws IOException {
        http.shutdownNow();
        for (Application application : all()) {
            application.wipe();
        }
    }
}
