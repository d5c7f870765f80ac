package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.common.text.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where gokafka is installed, and which configuration file to use if a command names none.
 *
 * @param home the directory that holds {@code bin}, {@code conf} and {@code plugins}; empty if gokafka is not running from an image
 * @param named the configuration file that the environment names, if any
 * @param system the machine-wide configuration file, outside any installation; it need not exist
 */
public record Installation(Optional<Path> home, Optional<Path> named, Path system) {
    /** The system property that the launcher sets. */
    public static final String HOME_PROPERTY = "gokafka.home";

    /** The environment variable that names the configuration file. */
    public static final String CONFIG_VARIABLE = "GOKAFKA_CONFIG";

    private static final Path SYSTEM = Path.of("/etc/gokafka/gokafka.properties");

    /** An installation that uses only its own configuration file. */
    public Installation(Optional<Path> home) {
        this(home, Optional.empty(), home.orElse(Path.of("")).resolve("no-other-file"));
    }

    /** The installation that the launcher and the environment describe. */
    public static Installation current() {
        return new Installation(path(System.getProperty(HOME_PROPERTY)), path(System.getenv(CONFIG_VARIABLE)), SYSTEM);
    }

    /**
     * The file to read if the command line names none. This is the one that the environment names, whether or not it exists; otherwise the
     * machine-wide {@code /etc/gokafka/gokafka.properties}, if this user can read it and the installation's own file sets nothing;
     * otherwise the installation's own file, if it exists.
     */
    public Optional<Path> configFile() {
        boolean isSystems = named.isEmpty()
                && home.isPresent()
                && Files.isRegularFile(system)
                && Files.isReadable(system)
                && ownFile().filter(Installation::setsSomething).isEmpty();
        return isSystems ? Optional.of(system) : configFileForTrials();
    }

    /** Like {@link #configFile}, but ignoring the machine-wide file, which is meant for a single broker rather than a trial cluster. */
    public Optional<Path> configFileForTrials() {
        return named.or(this::ownFile);
    }

    /** A nonempty configuration file of another installation in the same directory, such as an older version. */
    public Optional<Path> configuredNeighbour() {
        Optional<Path> folder =
                home.map(path -> path.toAbsolutePath().normalize().getParent());
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        try (Stream<Path> entries = Files.list(folder.get())) {
            return entries.filter(
                            path -> !path.equals(home.get().toAbsolutePath().normalize()))
                    .filter(path -> Files.isRegularFile(path.resolve("bin").resolve("gokafka")))
                    .flatMap(path -> fileOf(path).stream())
                    .filter(Installation::setsSomething)
                    .max(Comparator.naturalOrder());
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // an unreadable directory
        }
    }

    private Optional<Path> ownFile() {
        return home.flatMap(Installation::fileOf);
    }

    private static Optional<Path> fileOf(Path home) {
        return Optional.of(home.resolve("conf").resolve("gokafka.properties")).filter(Files::isRegularFile);
    }

    /** Whether the file has more than comments. An unreadable file counts, so that its reader reports the problem. */
    private static boolean setsSomething(Path file) {
        try {
            return !TextFiles.readLines(file).stream().allMatch(ConfigFile::isComment);
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * The directories to search for plugins: the installation's own, if any, and those in {@code plugin-dirs}.
     *
     * @throws ConfigException if an entry of {@code plugin-dirs} is not a path
     */
    public List<Path> pluginFolders(Settings settings) {
        List<Path> folders = new ArrayList<>();
        home.map(path -> path.resolve("plugins")).filter(Files::isDirectory).ifPresent(folders::add);
        settings.get(PluginKeys.PLUGIN_DIRS).forEach(name -> folders.add(folder(name)));
        return List.copyOf(folders);
    }

    private static Optional<Path> path(@Nullable String text) {
        return Optional.ofNullable(text).filter(value -> !value.isBlank()).map(Path::of);
    }

    private static Path folder(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new ConfigException("setting 'plugin-dirs' contains '" + text + "', which is not a valid path");
        }
    }
}
