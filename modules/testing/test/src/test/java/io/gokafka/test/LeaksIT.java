package io.gokafka.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Starts, uses and closes brokers in this JVM. Later cycles may leave no more behind than the first cycle, which loads the broker. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
final class LeaksIT {
    private static final Pattern THREAD = Pattern.compile("(?m)^#\\d+ \"([^\"]*)\"");

    /** The JDK's pools grow and shrink with the load up to a bound. */
    private static final Pattern POOLED = Pattern.compile("ForkJoinPool.*|VirtualThread-.*|process reaper.*");

    @Test
    void aFewCyclesLeaveNothing() throws Exception {
        check(1, 3);
    }

    @Test
    @Tag("long")
    void aHundredCyclesLeaveNothing() throws Exception {
        check(1, 100);
    }

    @Test
    @Tag("long")
    void tenClustersLeaveNothing() throws Exception {
        check(3, 10);
    }

    private static void check(int brokers, int cycles) throws Exception {
        cycle(brokers);
        Map<String, Long> first = leftovers();
        for (int i = 0; i < cycles; i++) {
            cycle(brokers);
        }
        Clients.await(() -> "the end of " + growth(first), () -> growth(first).isEmpty());
    }

    private static void cycle(int brokers) throws Exception {
        try (GokafkaBroker broker = GokafkaBroker.cluster(brokers)) {
            assertTrue(!folders().isEmpty(), "the check does not see the brokers' folder");
            Clients.send(broker.clientProperties(), "orders", "first");
            assertEquals(List.of("first"), Clients.read(broker, "orders", 1));
        }
    }

    private static Map<String, String> growth(Map<String, Long> before) {
        Map<String, String> grown = new TreeMap<>();
        leftovers().forEach((what, count) -> {
            if (count > before.getOrDefault(what, 0L)) {
                grown.put(what, before.getOrDefault(what, 0L) + " -> " + count);
            }
        });
        return grown;
    }

    private static Map<String, Long> leftovers() {
        try {
            Map<String, Long> counts = new TreeMap<>();
            threads().forEach(name -> counts.merge("thread " + name.replaceAll("\\d+", "N"), 1L, Long::sum));
            counts.put("folders", (long) folders().size());
            counts.put("open files", (long) list(Path.of("/proc/self/fd")).size());
            // The histogram collects the garbage first, and counts what is reachable.
            String histogram = diagnose("gcClassHistogram");
            counts.put("class loaders", instances(histogram, "jdk.internal.loader.Loader"));
            counts.put("brokers", instances(histogram, "io.gokafka.broker.lifecycle.BrokerCore"));
            counts.put("channels", instances(histogram, "org.jgroups.JChannel"));
            return counts;
        } catch (IOException | JMException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long instances(String histogram, String type) {
        return Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +" + Pattern.quote(type) + "( |$)")
                .matcher(histogram)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    /** Virtual threads too, which only a thread dump lists. */
    private static List<String> threads() throws IOException, JMException {
        Path dump = Files.createTempFile("threads", ".txt");
        try {
            diagnose("threadDumpToFile", "-overwrite", dump.toString());
            List<String> names = THREAD.matcher(Files.readString(dump, UTF_8))
                    .results()
                    .map(found -> found.group(1))
                    .filter(name -> !POOLED.matcher(name).matches())
                    .toList();
            assertTrue(names.contains("main"), "the thread dump has another format");
            return names;
        } finally {
            Files.delete(dump);
        }
    }

    private static String diagnose(String command, String... arguments) throws JMException {
        return (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        command,
                        new Object[] {arguments},
                        new String[] {String[].class.getName()});
    }

    private static List<Path> folders() {
        return list(Path.of(System.getProperty("java.io.tmpdir"))).stream()
                .filter(path -> String.valueOf(path.getFileName()).startsWith("gokafka-test-"))
                .toList();
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
