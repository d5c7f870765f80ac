package io.gokafka.launcher.local;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A broker in a child process. A thread forwards its output line by line until it exits. */
final class ChildBroker {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration OUTPUT_DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final Node node;
    private final Process process;
    private final Thread output;
    private final AtomicBoolean announcedReady;

    private ChildBroker(Node node, Process process, Thread output, AtomicBoolean announcedReady) {
        this.node = node;
        this.process = process;
        this.output = output;
        this.announcedReady = announcedReady;
    }

    /**
     * Starts the process.
     *
     * @param environment variables to add to this process's own
     * @param output receives each line of output
     * @throws IOException if the process cannot be started
     */
    static ChildBroker start(
            Path launcher, Node node, List<String> further, Map<String, String> environment, Consumer<String> output)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(launcher.toString());
        command.addAll(node.arguments(further));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        AtomicBoolean announcedReady = new AtomicBoolean();
        Thread pump = Thread.ofVirtual()
                .name("output-" + node.id())
                .start(() -> pump(process, line -> {
                    output.accept(line);
                    announcedReady.compareAndSet(false, BrokerProcess.isReadyLine(line));
                }));
        return new ChildBroker(node, process, pump, announcedReady);
    }

    Node node() {
        return node;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Completes with the exit code. */
    CompletableFuture<Integer> ended() {
        return process.onExit().thenApply(Process::exitValue);
    }

    /** Whether it serves requests. Its ready line is required too, because another process might respond at its address. */
    boolean isReady() {
        return announcedReady.get() && passesReadinessProbe();
    }

    /**
     * Requests a graceful shutdown. Uses the handle, because {@link Process#destroy} would close the streams and lose the remaining output.
     */
    void stop() {
        process.toHandle().destroy();
    }

    /** Waits for the process to exit, and kills it after the timeout. */
    void awaitEnd(Duration timeout) throws InterruptedException {
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            process.toHandle().destroyForcibly();
        }
        output.join(OUTPUT_DRAIN_TIMEOUT);
    }

    private boolean passesReadinessProbe() {
        try {
            URI uri = URI.create("http://" + node.http() + "/health/ready");
            HttpURLConnection probe = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            probe.setConnectTimeout((int) PROBE_TIMEOUT.toMillis());
            probe.setReadTimeout((int) PROBE_TIMEOUT.toMillis());
            boolean ready = probe.getResponseCode() == HttpURLConnection.HTTP_OK;
            probe.disconnect();
            return ready && process.isAlive();
        } catch (IOException e) {
            return false;
        }
    }

    private static void pump(Process process, Consumer<String> output) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.accept(line);
            }
        } catch (IOException e) {
            output.accept("Cannot read this broker's output anymore: " + e.getMessage());
        }
    }
}
