package io.gokafka.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only a JVM of its own shows: a class path without JUnit, system properties, child processes, and the end of the JVM. */
@Tag("ci")
final class OwnJvmIT {
    private final List<Process> started = new ArrayList<>();

    @TempDir
    Path temporary;

    @AfterEach
    void endPrograms() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void withinTheJvmABrokerChangesNoPropertyPrintsNothingAndLeavesNoFile() throws Exception {
        Process program = start();
        assertEquals("leader 1, changed properties {}, children 0", firstLine(program));
        assertEquals(1, temporaryFiles().size());

        program.getOutputStream().close();

        assertTrue(program.waitFor(60, TimeUnit.SECONDS), "the broker keeps the JVM alive");
        assertEquals(List.of(), temporaryFiles());
    }

    @Test
    void theImageRunsAsAChildThatEndsWithAKilledParent() throws Exception {
        Process program = start("-Dgokafka.test.process=true");
        assertEquals("leader 1, changed properties {}, children 1", firstLine(program));
        ProcessHandle child = program.children().findFirst().orElseThrow();
        assertTrue(commandOf(child).contains("/image-"), commandOf(child));

        program.destroyForcibly();

        // A process that has ended has no command, also while nobody has collected its exit code.
        Clients.await(() -> "the end of the child", () -> commandOf(child).isEmpty());
        assertEquals(List.of(), temporaryFiles());
    }

    @Test
    @Tag("long")
    void anInstalledJdkCanRunTheChild() throws Exception {
        String home = System.getProperty("java.home");
        Process program = start("-Dgokafka.test.java=" + home);

        assertEquals("leader 1, changed properties {}, children 1", firstLine(program));
        assertEquals(
                List.of(Path.of(home, "bin", "java").toRealPath().toString()),
                program.children().map(OwnJvmIT::commandOf).toList());
    }

    @Test
    @Tag("long")
    void withKafkasClientOnTheModulePathTheBrokerRunsInAChild() throws Exception {
        String kafka = classPath().stream()
                .filter(entry -> entry.contains("kafka-clients"))
                .findFirst()
                .orElseThrow();

        Process program = start("--module-path=" + kafka, "--add-modules=kafka.clients");

        assertEquals("leader 1, changed properties {}, children 1", firstLine(program));
    }

    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-D" + Bundle.CACHE_PROPERTY + "=" + System.getProperty(Bundle.CACHE_PROPERTY, ""),
                "--class-path="
                        + classPath().stream()
                                .filter(entry -> !entry.matches(".*/(junit|kafka-clients)-[^/]*jar"))
                                .collect(Collectors.joining(File.pathSeparator))));
        command.addAll(List.of(options));
        command.add(PlainProgram.class.getName());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches(".*JAVA.*_OPTIONS"));
        builder.environment().put("GOKAFKA_CONFIG", "/the/file/of/another/broker");
        started.add(builder.start());
        return started.get(started.size() - 1);
    }

    private static List<String> classPath() {
        return Arrays.asList(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    private static String firstLine(Process program) throws IOException {
        return String.valueOf(program.inputReader(UTF_8).readLine());
    }

    private static String commandOf(ProcessHandle process) {
        return process.info().command().orElse("");
    }

    private List<String> temporaryFiles() {
        return List.of(Objects.requireNonNull(temporary.toFile().list()));
    }
}
