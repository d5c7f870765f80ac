package io.gokafka.distribution.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts one broker with {@code GOKAFKA_MEMORY=512m}, with 2 and with 16 processors. 160 workers empty a backlog of 2
 * GB, with jobs from 100 B to 1 MB. Meanwhile 50 consumers read a tenth of the backlog each, and the console searches.
 * Half of the workers and consumers use Kafka's client; these workers join after a fifth of the backlog. The broker
 * must live, {@code QueueChecker} must account for every job, and each memory budget must be free again at the end. The
 * clients have a heap of up to 4 GiB.
 */
@Tag("long")
final class BacklogMemoryIT {
    private static final Pattern USED =
            Pattern.compile("(?m)^gokafka_memory_used_bytes\\{.*budget=\"([^\"]+)\".*} (\\S+)$");

    /** The request for the metrics may hold some memory itself. */
    private static final long MAX_IDLE_BYTES = 64 << 10;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Long> peaks = new TreeMap<>();
    private String cursor = "";
    private int searches;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {2, 16})
    void theBrokerLivesAndEveryJobIsAcceptedOrHasADeadLetter(int processors) throws IOException {
        try (http;
                TestCluster cluster = new TestCluster(directory)) {
            BrokerNode broker = cluster.add();
            broker.useEnvironment(
                    Map.of("GOKAFKA_MEMORY", "512m", "GOKAFKA_JVM_OPTS", "-XX:ActiveProcessorCount=" + processors));
            cluster.startAll();
            runClients(broker);
            System.out.println(processors + " processors: " + searches + " searches, most bytes used " + peaks);
            assertTrue(searches > 0, "the console has answered no search beside the workers");
            Map<String, Long> used = new TreeMap<>();
            Await.until(() -> "the memory is given back: " + used, Brokers.TIMEOUT, () -> {
                used.putAll(usedBytes(broker));
                return Collections.max(used.values()) <= MAX_IDLE_BYTES;
            });
            // A lack of direct memory does not end the process.
            assertFalse(
                    Pattern.compile("OutOf\\w*MemoryError")
                            .matcher(broker.logText())
                            .find(),
                    broker::logText);
        }
    }

    private void runClients(BrokerNode broker) throws IOException {
        Path log = directory.resolve("clients.log");
        Process clients = startClients(broker, log);
        try {
            Await.until("the clients have ended", BacklogClients.TIMEOUT.multipliedBy(2), () -> {
                assertTrue(broker.isRunning(), broker::logText);
                usedBytes(broker).forEach((budget, bytes) -> peaks.merge(budget, bytes, Math::max));
                if (Files.readString(log).contains(BacklogClients.FILLED)) {
                    search(broker);
                }
                return !clients.isAlive();
            });
            assertEquals(0, clients.exitValue(), broker::logText);
        } finally {
            clients.destroyForcibly();
            System.out.print(Files.readString(log));
        }
    }

    private static Process startClients(BrokerNode broker, Path log) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // Each of Kafka's clients has a thread. Our clients would share one carrier for each core.
        command.add("-Djdk.virtualThreadScheduler.parallelism=64");
        command.addAll(List.of("-Xmx4g", "-XX:+ExitOnOutOfMemoryError", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(BacklogClients.class.getName(), broker.grpc(), broker.kafka()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Goes on with a search for a text that no job has. A busy broker may refuse the call. */
    private void search(BrokerNode broker) throws IOException, InterruptedException, ParseException {
        var answer = get(broker, "/api/v1/topics/" + BacklogClients.QUEUE + "/records?search=absent&cursor=" + cursor);
        assertNotEquals(500, answer.statusCode(), answer::body);
        if (answer.statusCode() == 200) {
            Map<String, Object> step = JSONObjectUtils.parse(answer.body());
            cursor = JSONObjectUtils.getLong(step, "left") == 0 ? "" : JSONObjectUtils.getString(step, "cursor");
            searches++;
        }
    }

    private Map<String, Long> usedBytes(BrokerNode broker) throws IOException, InterruptedException {
        return USED.matcher(get(broker, "/metrics").body())
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> (long) Double.parseDouble(line.group(2))));
    }

    private HttpResponse<String> get(BrokerNode broker, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://" + broker.http() + path))
                .header("Gokafka-Console", broker.consoleToken().orElseThrow())
                .timeout(Brokers.TIMEOUT);
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
