package io.gokafka.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds an installed Java that can run a broker. */
final class Jdks {
    static final int NEEDED = 25;

    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    private Jdks() {}

    /** Looks at the running Java, and where package managers, SDKMAN, IntelliJ and Gradle install JDKs. */
    static Optional<Path> find() {
        Path user = Path.of(System.getProperty("user.home", ""));
        Path running = Path.of(System.getProperty("java.home", ""));
        return version(running) >= NEEDED
                ? Optional.of(running)
                : findIn(List.of(
                        Path.of("/usr/lib/jvm"),
                        Path.of("/Library/Java/JavaVirtualMachines"),
                        user.resolve("Library/Java/JavaVirtualMachines"),
                        user.resolve(".sdkman/candidates/java"),
                        user.resolve(".jdks"),
                        user.resolve(".gradle/jdks")));
    }

    static Optional<Path> findIn(List<Path> parents) {
        return parents.stream()
                .flatMap(parent -> children(parent).stream())
                .flatMap(home -> Stream.of(home, home.resolve("Contents/Home")))
                .filter(home -> version(home) >= NEEDED)
                .findFirst();
    }

    /** Returns a home that a user has named in {@code property}, if its Java is new enough. */
    static Path check(Path home, String property) {
        int version = version(home);
        if (version < NEEDED) {
            throw new IllegalStateException(property + " is " + home + ", which "
                    + (version == 0 ? "has no file 'release'" : "has Java " + version) + ": name the home of a JDK "
                    + NEEDED + " or newer");
        }
        return home;
    }

    /** The major version; 0 when the folder is not the home of a Java. */
    private static int version(Path home) {
        try {
            Matcher found = VERSION.matcher(Files.readString(home.resolve("release"), StandardCharsets.ISO_8859_1));
            return found.find() ? Integer.parseInt(found.group(1)) : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    private static List<Path> children(Path parent) {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }
}
