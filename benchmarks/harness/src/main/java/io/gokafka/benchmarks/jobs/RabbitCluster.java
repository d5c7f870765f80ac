package io.gokafka.benchmarks.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.gokafka.benchmarks.peer.CpuTime;
import io.gokafka.kit.process.Ports;
import io.gokafka.kit.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;

/** Three RabbitMQ nodes with their own port mapper. Everything listens on loopback only. Threading: for one thread. */
final class RabbitCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Without busy waiting, as RabbitMQ recommends when nodes share their cores. */
    private static final String ERLANG_FLAGS =
            "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none +sbwtdio none";

    private final Path home;
    private final Path data;
    private final int mapperPort = Ports.next();
    private final int[] ports = Ports.next(NODES);
    private final List<ServerProcess> processes = new ArrayList<>();

    /** Runs the consumers of all connections. */
    private final ExecutorService consumers = Executors.newVirtualThreadPerTaskExecutor();

    private RabbitCluster(Path home, Path data) {
        this.home = home.toAbsolutePath();
        this.data = data.toAbsolutePath();
    }

    /** @param home the conda environment */
    static RabbitCluster start(Path home, Path data) throws IOException, InterruptedException {
        RabbitCluster cluster = new RabbitCluster(home, Files.createDirectories(data));
        try {
            cluster.launch();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void launch() throws IOException, InterruptedException {
        Path cookie = Files.writeString(
                data.resolve(".erlang.cookie"), UUID.randomUUID().toString());
        Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
        Files.writeString(data.resolve("plugins"), "[].");
        launch("epmd", command("bin/epmd"));
        for (int node = 0; node < NODES; node++) {
            launch(name(node), server(node));
        }
        for (int node = 0; node < NODES; node++) {
            awaitNode(node);
        }
    }

    private void launch(String name, ProcessBuilder command) throws IOException {
        ServerProcess process = new ServerProcess(data.resolve(name + ".log"));
        process.launch(command);
        processes.add(process);
    }

    private static String name(int node) {
        return "rabbit" + node + "@localhost";
    }

    private ProcessBuilder server(int node) throws IOException {
        StringBuilder config = new StringBuilder("listeners.tcp.1 = 127.0.0.1:" + ports[node] + "\n");
        config.append("cluster_formation.peer_discovery_backend = classic_config\n");
        for (int other = 0; other < NODES; other++) {
            config.append("cluster_formation.classic_config.nodes." + (other + 1) + " = " + name(other) + "\n");
        }
        Path file = Files.writeString(data.resolve("rabbit" + node + ".conf"), config);
        ProcessBuilder server = command("lib/rabbitmq/sbin/rabbitmq-server");
        Map<String, String> environment = server.environment();
        environment.put("RABBITMQ_NODENAME", name(node));
        environment.put("RABBITMQ_CONFIG_FILE", file.toString());
        environment.put("RABBITMQ_DIST_PORT", Integer.toString(Ports.next()));
        environment.put("RABBITMQ_MNESIA_BASE", data.toString());
        environment.put("RABBITMQ_ENABLED_PLUGINS_FILE", data.resolve("plugins").toString());
        environment.put("RABBITMQ_LOGS", "-");
        environment.put("RUNNING_UNDER_SYSTEMD", "true"); // the script then becomes the server, instead of its parent
        return server;
    }

    private ProcessBuilder command(String program, String... arguments) {
        ProcessBuilder command = new ProcessBuilder(home.resolve(program).toString()).directory(data.toFile());
        command.command().addAll(List.of(arguments));
        Map<String, String> environment = command.environment();
        environment.merge("PATH", home.resolve("bin").toString(), (usual, own) -> own + ":" + usual);
        environment.put("HOME", data.toString());
        environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        environment.put("ERL_EPMD_PORT", Integer.toString(mapperPort));
        environment.put("ERL_FLAGS", ERLANG_FLAGS);
        return command;
    }

    private void awaitNode(int node) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        ServerProcess process = processes.get(node + 1);
        while (true) {
            try {
                connect(node).close();
                return;
            } catch (IOException e) {
                if (!process.isRunning() || System.nanoTime() - deadline > 0) {
                    throw new IOException(name(node) + " did not start:\n" + process.lastOutput(), e);
                }
                Thread.sleep(200);
            }
        }
    }

    /** Clients with consecutive numbers are spread evenly over the nodes. */
    Connection connect(int client) throws IOException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(ports[client % NODES]);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setThreadFactory(Thread.ofVirtual().factory()); // as for the HTTP workers
        try {
            return factory.newConnection(consumers);
        } catch (TimeoutException e) {
            throw new IOException("RabbitMQ does not respond", e);
        }
    }

    /** Throws unless a quorum queue has a replica on every node. RabbitMQ would also declare it on fewer. */
    void checkReplicas(String queue) throws IOException, InterruptedException {
        Process status = command("lib/rabbitmq/sbin/rabbitmq-queues", "-q", "-n", name(0), "quorum_status", queue)
                .redirectErrorStream(true)
                .start();
        String output = new String(status.getInputStream().readAllBytes(), UTF_8);
        long replicas = output.lines()
                .filter(line -> line.contains("leader") || line.contains("follower"))
                .count();
        if (status.waitFor() != 0 || replicas != NODES) {
            throw new IOException("RabbitMQ's queue does not have " + NODES + " replicas:\n" + output);
        }
    }

    CpuTime cpu() throws IOException {
        CpuTime sum = CpuTime.ZERO;
        for (ServerProcess process : processes) {
            sum = sum.plus(CpuTime.of(process.handle()));
        }
        return sum;
    }

    /** Kills the nodes, since their data is not needed again. */
    @Override
    public void close() {
        consumers.shutdownNow();
        processes.reversed().forEach(ServerProcess::kill);
    }
}
