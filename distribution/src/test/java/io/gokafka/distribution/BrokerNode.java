package io.gokafka.distribution;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One broker of a cluster under test: a process of the image that can be killed and started again. */
@NullMarked
public final class BrokerNode {
    /** {@code -Dgokafka.storage=NAME} lets all tests run with another storage than the default. */
    private static final @Nullable String STORAGE = System.getProperty("gokafka.storage");

    /** {@code -Dgokafka.consensus=NAME} gives another consensus to each new broker whose test names none. */
    private static final @Nullable String CONSENSUS = System.getProperty("gokafka.consensus");

    /** These brokers live too shortly for the optimising compiler to pay. The smoke test and the attack run with it. */
    public static final Map<String, String> ENVIRONMENT =
            Map.of("GOKAFKA_HEAP", "256m", "GOKAFKA_JVM_OPTS", "-XX:TieredStopAtLevel=1");

    private final Path directory;
    private final String id;
    private final int grpc;
    private final int raft;
    private final int http;
    private final int kafka;
    private final List<String> settings;
    private Map<String, String> environment = ENVIRONMENT;
    private Map<String, String> preload = Map.of();
    private List<String> flags = List.of();
    private Image image = Image.built();
    private @Nullable String storage = STORAGE;
    private @Nullable String consensus = CONSENSUS;
    private @Nullable SmallDisk disk;
    private @Nullable Process process;

    public BrokerNode(Path directory, String id, int[] ports, List<String> settings) {
        this.directory = directory;
        this.id = id;
        this.grpc = ports[0];
        this.raft = ports[1];
        this.http = ports[2];
        this.kafka = ports[3];
        this.settings = settings;
    }

    /** From the next start on its data is on a disk of its own, which is as large as that and empty. */
    public SmallDisk onSmallDisk(int mebibytes) throws IOException {
        SmallDisk small = new SmallDisk(Files.createDirectories(directory.resolve(id)), mebibytes, () -> process);
        disk = small;
        return small;
    }

    /** From the next start on, the broker has the launcher's own heap and compilers, as a test that measures needs. */
    public void useLaunchersOptions() {
        environment = Map.of();
    }

    /** From the next start on, the launcher gets these variables instead of the tests' heap and compilers. */
    public void useEnvironment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
    }

    /** From the next start on, the broker runs another version, and ignores {@code -Dgokafka.storage} and {@code -Dgokafka.consensus}. */
    public void use(Image version) {
        storage = null;
        consensus = null;
        image = version;
    }

    /** From the next start on, the broker takes logins beside plain clients. The folder is that of {@code secure init}. */
    void allowLogins(Path secure) {
        flags = List.of("--config", secure.resolve("broker.properties").toString(), "--set", "security=allowed");
    }

    /** The broker's data directory. */
    public Path data() {
        return directory.resolve(id);
    }

    public String id() {
        return id;
    }

    public String grpc() {
        return "127.0.0.1:" + grpc;
    }

    public String http() {
        return "127.0.0.1:" + http;
    }

    public String kafka() {
        return "127.0.0.1:" + kafka;
    }

    public int[] ports() {
        return new int[] {grpc, raft, http, kafka};
    }

    public Path log() {
        return directory.resolve(id + ".log");
    }

    /** Starts it; more arguments go behind those that every start has. */
    public void start(String... more) throws IOException {
        start(List.of("server"), more);
    }

    /** Starts it by another command than {@code server}. */
    public void start(List<String> command, String... more) throws IOException {
        List<String> args = new ArrayList<>(command);
        args.addAll(List.of("--id", id, "--grpc-addr", grpc(), "--raft-addr", "127.0.0.1:" + raft));
        args.addAll(List.of("--http-addr", http(), "--data-dir", data().toString()));
        args.addAll(List.of("--set", "kafka-addr=" + kafka()));
        if (image.hasSetting("founding-wait")) {
            args.addAll(List.of("--set", "founding-wait=0ms"));
        }
        if (storage != null && settings.stream().noneMatch(s -> s.startsWith("storage="))) {
            args.addAll(List.of("--set", "storage=" + storage));
        }
        if (image.hasSetting("balance-delay") && settings.stream().noneMatch(s -> s.startsWith("balance-delay="))) {
            args.addAll(List.of("--set", "balance-delay=1h")); // tests look up a leader once, and then talk to it
        }
        settingsWithConsensus().forEach(s -> args.addAll(List.of("--set", s)));
        args.addAll(flags);
        args.addAll(List.of(more));
        ProcessBuilder builder = image.builder(directory, environment, args.toArray(String[]::new));
        builder.environment().putAll(preload);
        if (disk != null) {
            builder.command(disk.wrap(builder.command()));
        }
        process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
    }

    /** Both shipped plugins have the same settings under their own names. A member's directory remembers the consensus. */
    private List<String> settingsWithConsensus() {
        if (consensus == null || settings.stream().anyMatch(s -> s.startsWith("consensus="))) {
            return settings;
        }
        List<String> all = new ArrayList<>(settings);
        all.replaceAll(s -> s.replace("consensus.jgroups.", "consensus." + consensus + "."));
        if (Files.notExists(data().resolve("broker.properties"))) {
            all.add("consensus=" + consensus);
        }
        return all;
    }

    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Sends the running broker a signal, such as STOP or CONT. */
    public void signal(String name) throws IOException, InterruptedException {
        if (new ProcessBuilder(
                                "sh",
                                "-c",
                                "kill -" + name + " "
                                        + Objects.requireNonNull(process).pid())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException(id + " did not get SIG" + name);
        }
    }

    /** SIGKILL, and waits for the end. */
    public void kill() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly().onExit().orTimeout(20, TimeUnit.SECONDS).join();
        }
    }

    /** SIGTERM, and waits for the end. */
    public int stop() throws InterruptedException {
        Process running = Objects.requireNonNull(process);
        running.destroy();
        if (!running.waitFor(30, TimeUnit.SECONDS)) {
            dumpThreads(running);
            throw new AssertionError(id + " does not stop:\n" + logText());
        }
        return running.exitValue();
    }

    /** What it is doing goes into its log. */
    private static void dumpThreads(Process running) {
        try {
            new ProcessBuilder("kill", "-QUIT", Long.toString(running.pid()))
                    .start()
                    .waitFor(5, TimeUnit.SECONDS);
            running.waitFor(1, TimeUnit.SECONDS);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** What its threads do at the moment, virtual ones too; for the message of a test that has failed. */
    public String threads() {
        Process running = process;
        if (running == null || !running.isAlive()) {
            return "";
        }
        Path dump = directory.resolve(id + "-threads.txt").toAbsolutePath();
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        try {
            new ProcessBuilder(jcmd, Long.toString(running.pid()), "Thread.dump_to_file", "-overwrite", dump.toString())
                    .start()
                    .onExit()
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();
            return Files.readString(dump);
        } catch (IOException | CompletionException e) {
            return "its threads cannot be shown: " + e;
        }
    }

    public boolean isReady() {
        return status("/health/ready") == 200;
    }

    public int status(String path) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + http() + path).toURL().openConnection();
            connection.setConnectTimeout(10_000);
            connection.setReadTimeout(10_000);
            return connection.getResponseCode();
        } catch (IOException e) {
            return -1;
        }
    }

    public String logText() {
        try {
            return Files.exists(log()) ? Files.readString(log(), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** From the next start on, the disk is stalled while the returned file exists. */
    Path stallsBy(Path library) {
        Path sign = directory.resolve(id + ".stalled");
        preload = Map.of("LD_PRELOAD", library.toString(), "HARNESS_STALL", sign.toString());
        return sign;
    }

    String raft() {
        return "127.0.0.1:" + raft;
    }
}
