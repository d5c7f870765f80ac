package io.gokafka.kafkatests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code tests.txt}, which describes its own format. A test is named {@code Class.method}.
 *
 * @param classes by their full names
 * @param failing how many variants of a test are expected to fail
 * @param leftOut patterns of the tests that do not run
 */
record TestList(List<String> classes, Map<String, Integer> failing, List<Pattern> leftOut) {
    private static final Pattern ENTRY = Pattern.compile(
            "  (\\S+) +(?:fails (\\d+)|left out), (wording|epochs|internals|raft|released|missing|network): \\S.*");

    static TestList read() throws IOException {
        TestList list = new TestList(new ArrayList<>(), new TreeMap<>(), new ArrayList<>());
        for (String line : Files.readAllLines(Path.of("tests.txt"))) {
            Matcher entry = ENTRY.matcher(line);
            if (line.matches("[\\w.]+")) {
                list.classes.add(line);
            } else if (entry.matches()) {
                String test = name(list.classes.getLast(), entry.group(1));
                if (entry.group(2) == null) {
                    list.leftOut.add(Pattern.compile(test.replace("*", ".*")));
                } else {
                    list.failing.put(test, Integer.valueOf(entry.group(2)));
                }
            } else if (!line.isBlank() && !line.startsWith("#")) {
                throw new IOException("tests.txt has a wrong line: " + line);
            }
        }
        return list;
    }

    static String name(String className, String method) {
        return className.substring(className.lastIndexOf('.') + 1) + "." + method;
    }

    boolean runs(String test) {
        return leftOut.stream().noneMatch(pattern -> pattern.matcher(test).matches());
    }
}
