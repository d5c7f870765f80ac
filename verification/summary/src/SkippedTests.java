import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Prints the skipped tests in Maven's reports, each class with its reason: {@code java SkippedTests.java ROOT SINCE excluded=TAGS}. */
final class SkippedTests {
    /** The depth of modules/NAME/target/surefire-reports/TEST-CLASS.xml. */
    private static final int DEPTH = 5;

    private SkippedTests() {}

    public static void main(String[] args) throws Exception {
        Map<String, Integer> skipped = new TreeMap<>();
        for (Path report : reports(Path.of(args[0]).normalize(), Instant.parse(args[1]))) {
            NodeList marks = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getElementsByTagName("skipped");
            for (int i = 0; i < marks.getLength(); i++) {
                skipped.merge(describe((Element) marks.item(i)), 1, Integer::sum);
            }
        }
        System.out.println(skipped.isEmpty() ? "No test was skipped." : "Skipped tests, with what they need:");
        skipped.forEach((what, count) -> System.out.printf("%5d of %s%n", count, what));
        if (skipped.keySet().stream().anyMatch(what -> what.contains("NOT TESTED"))) {
            System.out.println("distribution/src/test/tools.sh installs the missing programs.");
        }
        if (args[2].contains("ci")) {
            System.out.println("These were the quick tests. .ci/run adds the linters and the tests of each feature on real brokers.");
        }
    }

    /** Reports from before this build may be of another tier. */
    private static List<Path> reports(Path root, Instant since) throws Exception {
        try (Stream<Path> files = Files.walk(root, DEPTH)) {
            return files.filter(file -> file.getFileName().toString().matches("TEST-.*\\.xml"))
                    .filter(file -> file.toFile().lastModified() >= since.toEpochMilli())
                    .toList();
        }
    }

    private static String describe(Element mark) {
        String test = ((Element) mark.getParentNode()).getAttribute("classname");
        String reason = (mark.getAttribute("message") + "\n" + mark.getTextContent())
                .strip()
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^(org\\.opentest4j\\.TestAbortedException: )?(Assumption failed: )?", "");
        return test.substring(test.lastIndexOf('.') + 1) + ": " + reason;
    }
}
