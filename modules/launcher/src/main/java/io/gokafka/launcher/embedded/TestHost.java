package io.gokafka.launcher.embedded;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.RequestException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Executes the commands of {@code gokafka-test}. A command consists of its name, a cluster ID (except for {@code start}) and its arguments.
 * The response is {@code ok} with the results, or {@code invalid} or {@code failed} with a message.
 *
 * <p>One host serves a JVM until it exits. It is thread-safe, and each command blocks until it is done.
 */
public final class TestHost implements UnaryOperator<List<String>> {
    private static final int FAILED_START_LOG_LINES = 40;

    private final SharedPlugins plugins;
    private final LogCapture logs = new LogCapture();
    private final TemporaryDirectories folders = new TemporaryDirectories();
    private final Map<String, TestCluster> clusters = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();

    /**
     * Creates the host, and takes over the brokers' loggers.
     *
     * @param home the directory that contains {@code plugins}
     */
    public TestHost(Path home) {
        logs.takeOverLoggers();
        plugins = new SharedPlugins(home);
    }

    @Override
    public List<String> apply(List<String> command) {
        try {
            List<String> answer = new ArrayList<>(List.of("ok"));
            answer.addAll(run(command.getFirst(), command.subList(1, command.size())));
            return List.copyOf(answer);
        } catch (IllegalArgumentException | IllegalStateException e) {
            return List.of(e instanceof IllegalStateException ? "failed" : "invalid", String.valueOf(e.getMessage()));
        } catch (RequestException e) {
            return List.of(e.code().isRetriable() ? "failed" : "invalid", String.valueOf(e.getMessage()));
        } catch (IOException | InterruptedException | RuntimeException | LinkageError e) {
            return List.of("failed", LogCapture.stackTrace(e));
        }
    }

    private List<String> run(String name, List<String> words) throws IOException, InterruptedException {
        if (name.equals("start")) {
            return start(number(words, 0), words.subList(1, words.size()));
        }
        TestCluster cluster = clusters.get(words.getFirst());
        if (cluster == null) {
            throw new IllegalStateException("the test broker is closed");
        }
        switch (name) {
            case "kill" -> cluster.kill(number(words, 1));
            case "restart" -> cluster.restart(number(words, 1));
            case "cut-off" -> cluster.cutOff(number(words, 1));
            case "heal" -> cluster.heal();
            case "create-topic" ->
                cluster.createTopic(words.get(1), number(words, 2), pairs(words.subList(3, words.size())));
            case "leader" -> {
                return List.of(Integer.toString(cluster.leader(words.get(1), number(words, 2))));
            }
            case "kill-leader" -> {
                return List.of(Integer.toString(cluster.killLeader(words.get(1), number(words, 2))));
            }
            case "grpc" -> {
                return cluster.openGrpc();
            }
            case "registry" -> {
                return cluster.registryUrls();
            }
            case "log" -> {
                return cluster.log().lines();
            }
            case "close" -> {
                clusters.remove(words.getFirst());
                discard(cluster);
                return cluster.log().lines();
            }
            default ->
                throw new IllegalStateException("the broker does not support the command " + name
                        + "; use the same version of all gokafka-test artifacts");
        }
        return List.of();
    }

    /**
     * Starts a cluster.
     *
     * @param settings triples of a broker's number (0 for all brokers), a key and a value
     * @return the cluster's ID and directory, followed by each broker's Kafka address and console link
     */
    private List<String> start(int brokers, List<String> settings) throws IOException, InterruptedException {
        List<Map<String, String>> chosen = TestSettings.ofEachBroker(brokers, settings);
        TestCluster cluster = new TestCluster(folders.create(), logs.open(), plugins);
        boolean isStarted = false;
        try {
            cluster.start(chosen);
            isStarted = true;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()).replace(" (on the command line)", ""), e);
        } catch (IllegalStateException | RequestException e) {
            List<String> lines = cluster.log().lines();
            List<String> last = lines.subList(Math.max(0, lines.size() - FAILED_START_LOG_LINES), lines.size());
            throw new IllegalStateException(e.getMessage() + "\n" + String.join("\n", last), e);
        } finally {
            if (!isStarted) {
                discard(cluster);
            }
        }
        String id = Long.toString(lastId.incrementAndGet());
        clusters.put(id, cluster);
        List<String> answer = new ArrayList<>(List.of(id, cluster.folder().toString()));
        answer.addAll(cluster.addresses());
        return answer;
    }

    private void discard(TestCluster cluster) throws InterruptedException {
        try {
            cluster.close();
        } finally {
            logs.close(cluster.log());
            folders.delete(cluster.folder());
        }
    }

    private static int number(List<String> words, int index) {
        return Integer.parseInt(words.get(index));
    }

    private static Map<String, String> pairs(List<String> words) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < words.size(); i += 2) {
            pairs.put(words.get(i), words.get(i + 1));
        }
        return pairs;
    }
}
