package io.gokafka.distribution.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** One of the lists of released names, which a change may shorten only by announcing the removal in {@code CHANGELOG.md}. */
public final class ReleasedList {
    /** The assertion message for a line that is gone. */
    public static final String REMEDY =
            "these were released, and programs may use them. Keep them, or name each in backticks"
                    + " under \"### Removed\" in CHANGELOG.md, with the upgrade step";

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private ReleasedList() {}

    static Path path(String file) {
        return Path.of("src/test/resources/released", file);
    }

    /** The lines of the list that this version must still offer. */
    public static List<String> read(String file) throws IOException {
        return without(Files.readString(Path.of("../CHANGELOG.md")), Files.readAllLines(path(file)));
    }

    /**
     * Drops the lines that the changelog's newest section removes. An entry names a whole line, or its first words, so a type or a command
     * takes its members or flags with it. {@code prefix.*} names every setting with that prefix.
     */
    static List<String> without(String changelog, List<String> lines) {
        List<String> removed = changelog
                .lines()
                .dropWhile(line -> !line.startsWith("## "))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .dropWhile(line -> !line.equals("### Removed"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("### "))
                // What follows the colon is the upgrade step, which names what stays.
                .flatMap(entry -> CODE.matcher(entry.split(": ", 2)[0]).results())
                .map(name -> name.group(1))
                .toList();
        return lines.stream()
                .filter(line -> removed.stream().noneMatch(name -> names(name, line)))
                .toList();
    }

    private static boolean names(String entry, String line) {
        return entry.endsWith(".*")
                ? line.startsWith(entry.substring(0, entry.length() - 1))
                : (line + " ").startsWith(entry + " ");
    }
}
