package io.gokafka.launcher.local;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A cluster of brokers that run as child processes on this machine.
 *
 * <p><b>Startup order.</b> Brokers with data are already members, and start together because none is ready without a majority. They are
 * given each other's replication addresses, which may all have changed since the last run. New brokers join one of them. If all are new,
 * the first bootstraps the cluster and the others join it.
 *
 * <p>Not thread-safe, except for {@link #stop}.
 */
public final class LocalCluster {
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);
    private static final Duration NOTE_INTERVAL = Duration.ofSeconds(15);
    private static final Duration STOP = Duration.ofSeconds(30);

    private final Path launcher;
    private final List<Node> nodes;
    private final List<String> further;
    private final PrintStream err;
    private final LongSupplier nanos;
    private final List<ChildBroker> children = new ArrayList<>();
    private volatile boolean stopping;

    /**
     * Creates a cluster that has not started yet.
     *
     * @param launcher the script that starts a broker
     * @param further extra arguments for every broker
     * @param err receives the brokers' output, with each line prefixed by its broker's ID
     */
    public LocalCluster(Path launcher, List<Node> nodes, List<String> further, PrintStream err) {
        this(launcher, nodes, further, err, System::nanoTime);
    }

    LocalCluster(Path launcher, List<Node> nodes, List<String> further, PrintStream err, LongSupplier nanos) {
        this.nanos = nanos;
        this.launcher = launcher;
        this.nodes = List.copyOf(nodes);
        this.further = List.copyOf(further);
        this.err = err;
    }

    /**
     * Starts the brokers and waits until they are ready. There is no timeout, because a busy machine or a long recovery is not a failure.
     *
     * @throws LaunchException if a broker exits before all are ready
     */
    public void start() throws IOException, InterruptedException {
        List<Node> members = nodes.stream().filter(Node::isMember).toList();
        List<Node> first = members.isEmpty() ? List.of(nodes.getFirst()) : members;
        // If no broker has data, there are no former peers to wait for.
        launch(
                first,
                List.of("--set", members.isEmpty() ? "founding-wait=0ms" : "raft-peers=" + raftAddresses(members)));
        awaitReady(first);
        List<Node> rest = nodes.stream().filter(node -> !first.contains(node)).toList();
        launch(rest, List.of("--join-addr", first.getFirst().grpc().toString()));
        awaitReady(rest);
    }

    /** Reports each broker's exit, and returns after the last. */
    public void awaitEnd() {
        CompletableFuture.allOf(children.stream()
                        .map(child -> child.ended().thenAccept(code -> reportExit(child, code)))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** The process IDs, in node order. */
    public List<Long> pids() {
        return nodes.stream()
                .flatMap(node ->
                        currentChildren().stream().filter(child -> child.node().equals(node)))
                .map(ChildBroker::pid)
                .toList();
    }

    /** Stops the brokers gracefully and waits for them. Thread-safe. */
    public void stop() {
        synchronized (children) { // so that no broker starts after the list is taken
            stopping = true;
        }
        List<ChildBroker> running = currentChildren();
        running.forEach(ChildBroker::stop);
        try {
            for (ChildBroker child : running) {
                child.awaitEnd(STOP);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String raftAddresses(List<Node> members) {
        return members.stream().map(node -> node.id() + "@" + node.raft()).collect(Collectors.joining(","));
    }

    private void launch(List<Node> which, List<String> joining) throws IOException {
        List<String> arguments = new ArrayList<>(joining);
        arguments.addAll(further);
        Map<String, String> environment =
                MemoryLimit.current().map(limit -> limit.sharedBy(nodes.size())).orElse(Map.of());
        for (Node node : which) {
            synchronized (children) {
                if (stopping) {
                    return;
                }
                children.add(ChildBroker.start(launcher, node, arguments, environment, line -> tell(node.id(), line)));
            }
        }
    }

    private void awaitReady(List<Node> which) throws InterruptedException {
        List<ChildBroker> waiting = new ArrayList<>(currentChildren());
        waiting.removeIf(child -> !which.contains(child.node()));
        long began = nanos.getAsLong();
        Duration nextNote = NOTE_INTERVAL;
        while (true) {
            checkAlive();
            waiting.removeIf(ChildBroker::isReady);
            if (waiting.isEmpty()) {
                return;
            }
            Duration waited = Duration.ofNanos(nanos.getAsLong() - began);
            if (waited.compareTo(nextNote) >= 0) {
                String names = waiting.stream().map(child -> child.node().id()).collect(Collectors.joining(", "));
                tell(
                        "cluster",
                        "still waiting for " + names + " after " + waited.toSeconds() + " s; press Ctrl-C to stop");
                nextNote = waited.plus(NOTE_INTERVAL);
            }
            Thread.sleep(PROBE_INTERVAL);
        }
    }

    /** Checks all brokers, because one that has exited may be why another never becomes ready. */
    private void checkAlive() throws InterruptedException {
        for (ChildBroker child : currentChildren()) {
            if (!child.isAlive()) {
                child.awaitEnd(Duration.ZERO); // its last lines come before the error
                throw new LaunchException(child.node().id() + " exited with code "
                        + child.ended().join() + " before the cluster was ready; see the lines starting with '"
                        + child.node().id() + " |'; the other brokers have been stopped");
            }
        }
    }

    private void reportExit(ChildBroker child, int code) {
        if (!stopping) {
            String how = code == 0
                    ? " stopped; the other brokers are still running"
                    : " exited with code " + code + "; the other brokers are still running; restart it with: gokafka "
                            + String.join(" ", child.node().arguments(further));
            tell("cluster", child.node().id() + how);
        }
    }

    private void tell(String who, String line) {
        err.println(who + " | " + line);
    }

    private List<ChildBroker> currentChildren() {
        synchronized (children) {
            return List.copyOf(children);
        }
    }
}
