package io.gokafka.harness.pipeline;

import io.gokafka.harness.Folders;
import io.gokafka.kit.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The process of a Connect worker or of a Streams instance. Its settings, log and state are in a folder of its own. For one thread. */
final class Application {
    /** The folder for local state, relative to the process's own. */
    static final String STATE = "state";

    private static final String SETTINGS = "application.properties";

    /** No fault explains these errors: the cluster has lost what it acknowledged, or has a defect. */
    private static final List<String> NEVER =
            List.of("OutOfOrderSequenceException", "UnknownServerException", "UnsupportedVersionException");

    private final Path folder;
    private final ProcessBuilder builder;
    private final ServerProcess process;

    Application(Path folder, String classPath, String mainClass, Map<String, String> settings) throws IOException {
        this.folder = Files.createDirectories(folder);
        Files.write(
                folder.resolve(SETTINGS),
                settings.entrySet().stream()
                        .map(s -> s.getKey() + "=" + s.getValue())
                        .sorted()
                        .toList());
        builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx384m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + folder.resolve(STATE), // a killed process leaves RocksDB's library there
                        "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
                        "-cp",
                        classPath,
                        mainClass,
                        SETTINGS)
                .directory(folder.toFile());
        process = new ServerProcess(folder.resolve("application.log"));
    }

    String name() {
        return folder.getFileName().toString();
    }

    /** Starts the process, unless it runs. */
    void start() throws IOException {
        if (!process.isRunning()) {
            Files.createDirectories(folder.resolve(STATE));
            process.launch(builder);
        }
    }

    /** Sends a signal such as {@code TERM}, if the process runs. */
    void signal(String name) throws IOException {
        if (process.isRunning()) {
            process.signal(name);
        }
    }

    /** SIGKILL; returns when the process has ended. */
    void kill() {
        process.kill();
    }

    /** Kills the process and deletes its local state. */
    void wipe() throws IOException {
        kill();
        Folders.delete(folder.resolve(STATE));
    }

    /** The first line of the log with an error that no client should see. */
    List<String> errors() throws IOException {
        try (Stream<String> lines = Files.lines(process.log())) {
            return lines.filter(line -> NEVER.stream().anyMatch(line::contains))
                    .limit(1)
                    .map(line -> name() + " logged: " + line)
                    .toList();
        }
    }
}
