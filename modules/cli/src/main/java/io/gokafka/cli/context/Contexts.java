package io.gokafka.cli.context;

import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.Terminal;
import io.gokafka.common.text.Suggestions;
import io.gokafka.common.text.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's saved clusters. Each context is a Kafka client properties file that only its owner can read. Methods throw {@link CliException}
 * and {@link UncheckedIOException}.
 */
public record Contexts(Path folder) {
    /** Selects a context for one shell. */
    public static final String VARIABLE = "GOKAFKA_CONTEXT";

    private static final String SUFFIX = ".properties";
    private static final String CURRENT = "current";
    private static final String NAME = "\\w[\\w.-]{0,63}";

    /** Uses the platform's directory for user configuration. Empty if the user has no home directory. */
    public static Optional<Contexts> of(Terminal terminal) {
        return of(terminal, System.getProperty("os.name"));
    }

    static Optional<Contexts> of(Terminal terminal, String system) {
        return terminal.variable("XDG_CONFIG_HOME")
                .map(Path::of)
                .filter(Path::isAbsolute)
                .or(() -> system.startsWith("Windows")
                        ? terminal.variable("APPDATA").map(Path::of)
                        : terminal.variable("HOME")
                                .map(home -> Path.of(
                                        home, system.startsWith("Mac") ? "Library/Application Support" : ".config")))
                .map(base -> new Contexts(base.resolve("gokafka").resolve("contexts")));
    }

    /** Like {@link #of(Terminal)}, but fails if there is no such directory. */
    public static Contexts required(Terminal terminal) {
        return of(terminal)
                .orElseThrow(() -> CliException.usage(
                        "contexts require a user configuration directory; set HOME or XDG_CONFIG_HOME"));
    }

    /** The context for commands that do not specify a cluster. */
    public static Optional<String> selected(Terminal terminal) {
        return terminal.variable(VARIABLE).or(() -> of(terminal).flatMap(Contexts::current));
    }

    /** The names, sorted. */
    public List<String> names() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(name -> name.matches(NAME))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file of an existing context. */
    public Path file(String name) {
        if (!exists(name)) {
            throw CliException.usage("context '" + name + "' does not exist" + Suggestions.didYouMean(name, names())
                    + "; see 'gokafka contexts list'");
        }
        return path(name);
    }

    /** Whether a context has this name. */
    public boolean exists(String name) {
        return Files.exists(path(name));
    }

    /** The context that {@link #use} selected. */
    public Optional<String> current() {
        try {
            Path file = folder.resolve(CURRENT);
            return Files.exists(file)
                    ? Optional.of(TextFiles.read(file).strip()).filter(name -> !name.isEmpty())
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Selects an existing context, or none. */
    public void use(Optional<String> name) throws IOException {
        name.ifPresent(this::file);
        write(folder.resolve(CURRENT), name.orElse("") + "\n");
    }

    /** Creates or replaces a context. */
    public void save(String name, String properties) throws IOException {
        write(path(name), properties);
    }

    /** Deletes an existing context. */
    public void delete(String name) throws IOException {
        Files.delete(file(name));
        if (current().equals(Optional.of(name))) {
            use(Optional.empty());
        }
    }

    private Path path(String name) {
        if (!name.matches(NAME)) {
            throw CliException.usage(
                    "'" + name + "' is not a valid context name; use up to 64 letters, digits, '_', '.' and '-'");
        }
        return folder.resolve(name + SUFFIX);
    }

    /** A temporary file is readable only by its owner from the start. On Windows, it inherits that from the user's profile. */
    private void write(Path file, String text) throws IOException {
        Path temporary = Files.createTempFile(Files.createDirectories(folder), ".", ".tmp");
        try {
            Files.writeString(temporary, text);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
