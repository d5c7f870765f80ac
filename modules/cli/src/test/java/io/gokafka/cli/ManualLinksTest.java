package io.gokafka.cli;

import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every page and heading that the manual, a message or a comment names exists. Every alert and metric has its page. */
class ManualLinksTest {
    private static final Path ROOT = root();
    private static final Path DOCS = ROOT.resolve("docs");

    /** This page is at the top of the archive, next to a copy of the manual. */
    private static final Path IMAGE_README = ROOT.resolve("distribution/src/image/README.md");

    private static final List<String> SOURCE_FOLDERS = List.of(
            "modules",
            "distribution",
            "deploy",
            "verification",
            "examples",
            "benchmarks",
            "docs",
            ".ci",
            ".github",
            ".mvn");
    private static final Set<String> GENERATED_FOLDERS = Set.of("target", "node_modules");
    private static final Pattern SOURCE_FILE =
            Pattern.compile("[^.]+|.+\\.(java|proto|xml|sh|awk|py|properties|ya?ml|tpl|txt|json|js|html|md|service|1)");

    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^```.*?^```");

    /** A heading, or the explicit anchor that keeps a released runbook URL working. */
    private static final Pattern HEADING = Pattern.compile("(?m)^(?:#+ (.+)|<a id=\"(.+)\"></a>)$");

    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern QUOTED_METRIC = Pattern.compile("[\"`]((?:gokafka|kafka|process|jvm)_\\w+)[\"`]");
    private static final Pattern RUNBOOK = Pattern.compile("runbook_url: docs/incidents/(\\S+)");
    private static final Pattern PAGE_IN_SOURCE = Pattern.compile(
            "(?<![\\w/])(?:\\.\\./|root/|/usr/share/doc/gokafka/)?(docs/[\\w/-]+\\.(?:md|png)(?:#[\\w-]+)?)");

    @Test
    void linksOfThePagesLeadToFilesAndHeadings() throws IOException {
        List<Link> links = new ArrayList<>();
        for (Path page : pages(sources())) {
            links.addAll(links(page, RELATIVE_LINK, page.equals(IMAGE_README) ? ROOT : page.resolveSibling("")));
        }
        assertNoneBroken(links);
    }

    @Test
    void pagesThatTheSourcesNameExist() throws IOException {
        List<Link> links = new ArrayList<>();
        for (Path file : sources()) {
            links.addAll(links(file, PAGE_IN_SOURCE, ROOT));
        }
        assertNoneBroken(links);
    }

    @Test
    void indexListsEveryPage() throws IOException {
        Path index = DOCS.resolve("README.md");
        List<Path> listed =
                links(index, RELATIVE_LINK, DOCS).stream().map(Link::file).toList();

        List<Path> unlisted = pages(filesBelow(DOCS)).stream()
                .filter(page -> !page.equals(index) && !listed.contains(page))
                .toList();

        assertEquals(List.of(), unlisted, "add these pages to " + index);
    }

    @Test
    void eachAlertNamesThePageThatTroubleshootingListsForIt() throws IOException {
        List<String> rows =
                text(DOCS.resolve("incidents/troubleshooting.md")).lines().toList();
        List<String> rules = List.of(text(ROOT.resolve("distribution/src/image/monitoring/alerts.yml"))
                .split("- alert: ", -1));
        assertTrue(rules.size() > 1, "no alert was found");

        for (String rule : rules.subList(1, rules.size())) {
            String alert = rule.substring(0, rule.indexOf('\n'));
            Matcher runbook = RUNBOOK.matcher(rule);
            assertTrue(runbook.find(), alert + " needs a runbook_url below docs/incidents");
            String link = "](" + runbook.group(1) + ")";
            assertTrue(
                    rows.stream().anyMatch(row -> row.contains("`" + alert + "`") && row.contains(link)),
                    "troubleshooting.md needs a row with " + alert + " and a link to " + runbook.group(1));
        }
    }

    /** Reads the sources, because a running broker lacks the metrics of unused features. */
    @Test
    void referenceHasExactlyTheMetricsThatTheSourcesDeclare() throws IOException {
        Set<String> declared = new TreeSet<>();
        for (Path file : filesBelow(ROOT.resolve("modules"))) {
            if (ROOT.relativize(file).toString().matches(".*/src/main/.*\\.java")) {
                declared.addAll(metrics(file));
            }
        }
        List<String> documented = metrics(DOCS.resolve("reference/metrics.md"));

        assertFalse(declared.isEmpty(), "no metric was found");
        assertEquals(
                List.of(), declared.stream().filter(not(documented::contains)).toList(), "add these to metrics.md");
        assertEquals(
                List.of(),
                documented.stream().filter(not(declared::contains)).toList(),
                "remove these from metrics.md");
    }

    private static List<String> metrics(Path file) throws IOException {
        return QUOTED_METRIC
                .matcher(text(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** A link in the file {@code source}. The anchor is empty if it names no heading. */
    private record Link(Path source, Path file, String anchor) {
        static Link parse(Path source, Path base, String target) {
            String[] parts = target.split("#", 2);
            Path file = parts[0].isEmpty() ? source : base.resolve(parts[0]).normalize();
            return new Link(source, file, parts.length == 2 ? parts[1] : "");
        }

        boolean works() throws IOException {
            return Files.exists(file) && (anchor.isEmpty() || anchors(file).contains(anchor));
        }

        @Override
        public String toString() {
            return ROOT.relativize(source) + " -> " + ROOT.relativize(file) + (anchor.isEmpty() ? "" : "#" + anchor);
        }
    }

    private static void assertNoneBroken(List<Link> links) throws IOException {
        assertFalse(links.isEmpty(), "no link was found");
        List<Link> broken = new ArrayList<>();
        for (Link link : links) {
            if (!link.works()) {
                broken.add(link);
            }
        }
        assertEquals(List.of(), broken, "these files or headings do not exist");
    }

    private static List<Link> links(Path source, Pattern pattern, Path base) throws IOException {
        return pattern.matcher(text(source))
                .results()
                .map(found -> Link.parse(source, base, found.group(1)))
                .toList();
    }

    /** Follows GitHub's rules: lower case, no punctuation, and a hyphen for each space. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(FENCED_CODE.matcher(text(page)).replaceAll(""))
                .results()
                .map(heading ->
                        (heading.group(1) == null ? heading.group(2) : heading.group(1)).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    /** The repository's text files. Other directories at its root may hold a developer's broker data. */
    private static List<Path> sources() throws IOException {
        List<Path> files = new ArrayList<>(entries(ROOT));
        for (String folder : SOURCE_FOLDERS) {
            files.addAll(filesBelow(ROOT.resolve(folder)));
        }
        return files.stream()
                .filter(file -> Files.isRegularFile(file)
                        && SOURCE_FILE.matcher(name(file)).matches())
                .toList();
    }

    private static List<Path> pages(List<Path> files) {
        return files.stream().filter(ManualLinksTest::isPage).toList();
    }

    private static List<Path> filesBelow(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path entry : entries(folder)) {
            if (!Files.isDirectory(entry)) {
                files.add(entry);
            } else if (!GENERATED_FOLDERS.contains(name(entry))) {
                files.addAll(filesBelow(entry));
            }
        }
        return files;
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    private static boolean isPage(Path file) {
        return name(file).endsWith(".md");
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Links are ASCII, and this charset decodes any bytes. */
    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(folder.resolve("distribution/src/image"))) {
            folder = Optional.ofNullable(folder.getParent()).orElseThrow();
        }
        return folder;
    }
}
