package io.gokafka.test;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Java installation that can run a broker. */
final class Jdks {
    static final int NEEDED = 25;

    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    /** Used by Linux packages, macOS installers and Homebrew. */
    private static final List<String> SYSTEM_FOLDERS = List.of(
            "usr/lib/jvm", "usr/lib64/jvm", "Library/Java/JavaVirtualMachines", "opt/homebrew/opt", "usr/local/opt");

    /** Used by IntelliJ, SDKMAN and Gradle. */
    private static final List<String> USER_FOLDERS =
            List.of("Library/Java/JavaVirtualMachines", ".jdks", ".sdkman/candidates/java", ".gradle/jdks");

    /** The home directory within an installation: the usual layout, that of macOS, and Homebrew's. */
    private static final List<String> HOMES = List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home");

    private Jdks() {}

    /** Looks at the running Java, at the environment, and where installers put JDKs. */
    static Optional<Path> find() {
        Path running = Path.of(System.getProperty("java.home", ""));
        return version(running) >= NEEDED
                ? Optional.of(running)
                : find(System.getenv(), Path.of("/"), Path.of(System.getProperty("user.home", "")));
    }

    static Optional<Path> find(Map<String, String> variables, Path root, Path user) {
        // Windows writes "Path" and "ProgramFiles", and ignores case.
        Map<String, String> environment = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        environment.putAll(variables);
        return firstUsable(namedHomes(environment)).or(() -> findIn(parents(environment, root, user)));
    }

    /** GitHub's runners name each JDK in a variable such as {@code JAVA_HOME_25_X64}. */
    private static Stream<Path> namedHomes(Map<String, String> environment) {
        return Stream.concat(
                environment.keySet().stream()
                        .filter(name -> name.startsWith("JAVA_HOME"))
                        .flatMap(name -> paths(environment, name)),
                paths(environment, "PATH").map(bin -> bin.resolveSibling("")).filter(Path::isAbsolute));
    }

    private static List<Path> parents(Map<String, String> environment, Path root, Path user) {
        List<Path> parents = new ArrayList<>();
        SYSTEM_FOLDERS.forEach(folder -> parents.add(root.resolve(folder)));
        USER_FOLDERS.forEach(folder -> parents.add(user.resolve(folder)));
        // Program Files has a directory for each vendor.
        paths(environment, "ProgramFiles").forEach(folder -> parents.addAll(children(folder)));
        // GitHub's tool cache has Java_VENDOR_jdk/VERSION/PROCESSOR.
        paths(environment, "RUNNER_TOOL_CACHE")
                .flatMap(cache -> children(cache).stream())
                .forEach(tool -> parents.addAll(children(tool)));
        return parents;
    }

    private static Stream<Path> paths(Map<String, String> environment, String name) {
        return Stream.of(environment.getOrDefault(name, "").split(File.pathSeparator))
                .flatMap(text -> {
                    try {
                        return Stream.of(Path.of(text)).filter(Path::isAbsolute);
                    } catch (InvalidPathException e) {
                        return Stream.empty();
                    }
                });
    }

    static Optional<Path> findIn(List<Path> parents) {
        return firstUsable(parents.stream().flatMap(parent -> children(parent).stream()));
    }

    private static Optional<Path> firstUsable(Stream<Path> installations) {
        return installations
                .flatMap(folder -> HOMES.stream().map(folder::resolve))
                .filter(home -> version(home) >= NEEDED)
                .filter(Jdks::hasAllModules)
                .findFirst();
    }

    /** An application's own runtime, such as gokafka's image, has only some of the JDK's modules. */
    private static boolean hasAllModules(Path home) {
        return release(home).lines().noneMatch(line -> line.startsWith("MODULES=") && !line.contains("java.se "));
    }

    /** Returns the home that the user named in {@code property}, if its Java version is new enough. */
    static Path check(Path home, String property) {
        int version = version(home);
        if (version < NEEDED) {
            throw new IllegalStateException(property + " is " + home + ", which "
                    + (version == 0 ? "has no 'release' file" : "is Java " + version)
                    + ": set it to the home directory of JDK "
                    + NEEDED + " or newer");
        }
        return home;
    }

    /** The major version; 0 if the directory is not a Java home. */
    private static int version(Path home) {
        Matcher found = VERSION.matcher(release(home));
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }

    private static String release(Path home) {
        try {
            return Files.readString(home.resolve("release"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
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
