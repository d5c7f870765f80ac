package io.gokafka.distribution.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.distribution.fixture.Child;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Queue;
import io.gokafka.distribution.fixture.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Processes of {@code examples/c/worker.c}. They append to one file, which therefore has the jobs in the order in which they ended. */
@NullMarked
final class LibrdkafkaWorkers implements Workers {
    /** Built by {@code librdkafka.sh}. */
    private static final Path LIBRARY = Path.of("target/librdkafka");

    private static final String PREVIEW_WARNING = "is in \"Preview\" and is not recommended for production use";

    private final List<Process> processes = new ArrayList<>();
    private final Path log;

    /** Returns the program, or skips the test if the library is missing. */
    static Path compile(Path directory) throws IOException, InterruptedException {
        String archive = LIBRARY.resolve("lib/librdkafka.a").toString();
        Tools.require("ls", archive);
        Path program = directory.resolve("worker");
        List<String> command = new ArrayList<>(List.of("cc", "-Wall", "-Wextra", "-Werror", "-o", program.toString()));
        command.addAll(List.of("-isystem", LIBRARY.resolve("include").toString()));
        command.addAll(List.of("../examples/c/worker.c", archive, "-lm", "-ldl", "-lpthread"));
        assertEquals(new Child.Result(0, ""), Child.run("", Map.of(), command));
        return program;
    }

    LibrdkafkaWorkers(Path program, Queue queue, int count) {
        log = program.resolveSibling(queue.name + ".log");
        ProcessBuilder worker = new ProcessBuilder(program.toString(), queue.kafka.bootstrap(), queue.name, queue.name)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            for (int i = 0; i < count; i++) {
                processes.add(worker.start());
            }
        } catch (IOException e) {
            processes.forEach(Process::destroyForcibly);
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> log() {
        try {
            return Files.readAllLines(log).stream()
                    .filter(line -> !line.endsWith(PREVIEW_WARNING))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
        try {
            for (Process process : processes) {
                assertEquals(0, Kafka.get(process.onExit()).exitValue(), () -> String.join("\n", log()));
            }
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
    }
}
