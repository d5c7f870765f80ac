package io.gokafka.kafkatests;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Compares the workers' results with {@code tests.txt}. Exits with 1 when more or fewer variants of a test fail than that file says. */
final class Verdict {
    private Verdict() {}

    /** The argument is the pattern that the workers were given. */
    static void main(String[] arguments) throws IOException {
        Map<String, Integer> expected = TestList.read().failing();
        Set<String> tests = new TreeSet<>(filesIn(Worker.RESULTS));
        expected.keySet().stream()
                .filter(Pattern.compile(arguments[0]).asPredicate())
                .forEach(tests::add);
        long passed = 0;
        long failed = 0;
        int surprises = 0;
        for (String test : tests) {
            List<String> files = filesIn(Worker.RESULTS.resolve(test));
            long failures =
                    files.stream().filter(file -> file.endsWith(".failed")).count();
            passed += files.stream().filter(file -> file.endsWith(".passed")).count();
            failed += failures;
            if (!files.contains("done") || failures != expected.getOrDefault(test, 0)) {
                surprises++;
                System.out.println(test
                        + (files.contains("done")
                                ? ": " + failures + " variants fail, and tests.txt expects "
                                        + expected.getOrDefault(test, 0)
                                : " has not run to its end"));
            }
        }
        System.out.println(passed + " of " + (passed + failed) + " of Kafka's tests pass; " + surprises
                + " results differ from tests.txt. The reports are in " + Worker.RESULTS.toAbsolutePath());
        System.exit(surprises == 0 && passed + failed > 0 ? 0 : 1);
    }

    private static List<String> filesIn(Path folder) {
        return List.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]));
    }
}
