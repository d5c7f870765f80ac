import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Prints the skipped tests with their reasons, and the failed tests with their logs: {@code java TestSummary.java FILE}.
 * Reads Maven's reports below the working directory. Reports that are older than the file belong to an earlier build.
 * Also writes each failure with the command that repeats it to target/failed-tests.txt, and each class's time to target/test-times.txt.
 */
final class TestSummary {
    /** The depth of modules/features/NAME. */
    private static final int MODULE_DEPTH = 3;

    private static final int MAX_LOGS = 5;
    private static final int MAX_NAMES = 30;
    private static final int MAX_LOG_LINES = 60;
    private static final int MAX_LINE_LENGTH = 300;

    /** A test that did not pass. The mark is the report's element "skipped", "failure" or "error". */
    private record Outcome(File report, Element mark) {
        Element test() {
            return (Element) mark.getParentNode();
        }

        String className() {
            return test().getAttribute("classname").replaceFirst(".*\\.", "");
        }

        String name() {
            String method = test().getAttribute("name");
            return method.isEmpty() ? className() : className() + "." + method;
        }

        /** Parameters and the names of dynamic tests select nothing, so the command runs all cases of the method. */
        String command() {
            String method = test().getAttribute("name").replaceFirst("\\W.*", "");
            String selector = test().getAttribute("classname") + (method.isEmpty() ? "" : "#" + method);
            return ".ci/test '" + selector + "'"
                    + elements(mark.getOwnerDocument().getDocumentElement(), "property")
                            .filter(property -> property.getAttribute("name").matches("gokafka\\.(consensus|storage)"))
                            .map(property -> " -D" + property.getAttribute("name") + "=" + property.getAttribute("value"))
                            .collect(Collectors.joining());
        }

        /** A contract skips the rules that do not apply to a plugin. Any other skip means that this machine lacks something. */
        boolean isSkippedByContract() {
            return mark.getTextContent()
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("at io.gokafka."))
                    .limit(1)
                    .anyMatch(frame -> frame.startsWith("at io.gokafka.tck."));
        }

        /** The message on one line. */
        String reason() {
            String message = mark.getAttribute("message");
            return (message.isBlank() ? mark.getTextContent().strip().lines().findFirst().orElse("") : message)
                    .strip()
                    .replaceAll("\\s+", " ")
                    .replaceFirst("^(org\\.opentest4j\\.TestAbortedException: )?(Assumption failed: )?", "");
        }
    }

    private TestSummary() {}

    public static void main(String[] args) throws Exception {
        long began = new File(args[0]).lastModified();
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        List<Outcome> skipped = new ArrayList<>();
        List<Outcome> failed = new ArrayList<>();
        Map<String, Double> seconds = new TreeMap<>();
        for (File report : reports(new File("."), MODULE_DEPTH).toList()) {
            if (report.lastModified() < began) {
                continue;
            }
            try {
                Element suite = parser.parse(report).getDocumentElement();
                seconds.put(suite.getAttribute("name"), Double.valueOf(suite.getAttribute("time")));
                elements(suite, "skipped").forEach(mark -> skipped.add(new Outcome(report, mark)));
                elements(suite, "failure", "error").forEach(mark -> failed.add(new Outcome(report, mark)));
            } catch (IOException | SAXException e) {
                System.out.println("Cannot read " + report + ": " + e.getMessage());
            }
        }
        printSkipped(skipped);
        printFailed(failed);
        write("failed-tests.txt", failed.stream().map(test -> test.name() + ": " + test.reason() + "\t" + test.command()));
        write(
                "test-times.txt",
                seconds.entrySet().stream()
                        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                        .map(each -> "%6.0f s  %s".formatted(each.getValue(), each.getKey())));
    }

    private static void write(String name, Stream<String> lines) throws IOException {
        Files.write(Files.createDirectories(Path.of("target")).resolve(name), lines.toList());
    }

    private static void printSkipped(List<Outcome> skipped) {
        Map<String, Integer> counts = new TreeMap<>();
        skipped.stream()
                .filter(test -> !test.isSkippedByContract())
                .forEach(test -> counts.merge(test.className() + ": " + test.reason(), 1, Integer::sum));
        long inapplicable = skipped.stream().filter(Outcome::isSkippedByContract).count();
        if (inapplicable > 0) {
            System.out.println(inapplicable + " contract tests do not apply to their plugins.");
        }
        if (counts.isEmpty()) {
            System.out.println("No test was skipped for lack of a program or a permission.");
        }
        // .ci/run looks for this prefix.
        counts.forEach((what, count) -> System.out.printf("SKIPPED: %d of %s%n", count, what));
        if (counts.keySet().stream().anyMatch(what -> what.contains("NOT TESTED"))) {
            System.out.println("distribution/src/test/tools.sh installs the missing programs.");
        }
    }

    private static void printFailed(List<Outcome> failed) {
        if (failed.isEmpty()) {
            return;
        }
        failed.stream().limit(MAX_LOGS).forEach(TestSummary::printLog);
        System.out.printf("%nFailed tests: %d%n", failed.size());
        failed.stream().limit(MAX_NAMES).forEach(test -> {
            printIndented(test.name() + ": " + test.reason());
            System.out.println("      repeat: " + test.command());
        });
    }

    private static void printLog(Outcome failed) {
        System.out.printf("%n%s has failed. Its whole log is in %s%n", failed.name(), failed.report());
        elements(failed.test(), "system-out", "system-err").forEach(stream -> {
            List<String> lines = stream.getTextContent().lines().toList();
            int shown = Math.min(lines.size(), MAX_LOG_LINES);
            System.out.printf("%s, the last %d of %d lines:%n", stream.getTagName(), shown, lines.size());
            lines.stream().skip(lines.size() - shown).forEach(TestSummary::printIndented);
        });
    }

    private static void printIndented(String line) {
        System.out.println(
                "  " + (line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "..." : line));
    }

    private static Stream<File> reports(File folder, int depth) {
        Stream<File> own = Stream.of("target/surefire-reports", "target/failsafe-reports")
                .flatMap(name -> children(new File(folder, name)))
                .filter(file -> file.getName().matches("TEST-.*\\.xml"));
        Stream<File> below = children(folder)
                .filter(child -> depth > 0 && !child.getName().matches("target|src|\\..*"))
                .flatMap(child -> reports(child, depth - 1));
        return Stream.concat(own, below);
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of).sorted();
    }

    private static Stream<Element> elements(Element parent, String... tags) {
        return Stream.of(tags).flatMap(tag -> {
            NodeList nodes = parent.getElementsByTagName(tag);
            return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
        });
    }
}
