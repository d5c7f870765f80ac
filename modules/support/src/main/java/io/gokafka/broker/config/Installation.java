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
 * Where gokafka is installed, and its configuration file when a command names none.
 *
 * @param home the folder that holds {@code bin}, {@code conf} and {@code plugins}; empty when gokafka does not run from an image
 * @param named the configuration file that the environment names, if it does
 * @param system where a machine keeps the configuration of its broker, outside of installations; the file need not exist
 */
public record Installation(Optional<Path> home, Optional<Path> named, Path system) {
    /** The system property that the launcher sets. */
    public static final String HOME_PROPERTY = "gokafka.home";

    /** The environment's word for the configuration file. */
    public static final String CONFIG_VARIABLE = "GOKAFKA_CONFIG";

    private static final Path SYSTEM = Path.of("/etc/gokafka/gokafka.properties");

    /** One that has only the configuration within it. */
    public Installation(Optional<Path> home) {
        this(home, Optional.empty(), home.orElse(Path.of("")).resolve("no-other-file"));
    }

    /** As the launcher and the environment say. */
    public static Installation current() {
        return new Installation(path(System.getProperty(HOME_PROPERTY)), path(System.getenv(CONFIG_VARIABLE)), SYSTEM);
    }

    /**
     * The file that is read when the command line names none: what the environment names, whether it exists or not; else the machine's
     * ({@code /etc/gokafka/gokafka.properties}), if this user may read it and the installation's own sets nothing; else that one, if it is
     * there.
     */
    public Optional<Path> configFile() {
        boolean isSystems = named.isEmpty()
                && home.isPresent()
                && Files.isRegularFile(system)
                && Files.isReadable(system)
                && ownFile().filter(Installation::setsSomething).isEmpty();
        return isSystems ? Optional.of(system) : configFileForTrials();
    }

    /** The same without the machine's, which is for one broker: not for several that are started to try something. */
    public Optional<Path> configFileForTrials() {
        return named.or(this::ownFile);
    }

    /** The configuration file of another installation in the same folder that sets something, as that of an older version. */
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
            return Optional.empty(); // a folder that may not be looked into
        }
    }

    private Optional<Path> ownFile() {
        return home.flatMap(Installation::fileOf);
    }

    private static Optional<Path> fileOf(Path home) {
        return Optional.of(home.resolve("conf").resolve("gokafka.properties")).filter(Files::isRegularFile);
    }

    /** Whether the file has more than comments. One that cannot be read counts, so that its reader tells what is wrong. */
    private static boolean setsSomething(Path file) {
        try {
            return !TextFiles.readLines(file).stream().allMatch(ConfigFile::isComment);
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * The folders to look for plugins in: the installation's own, when there is one, and those of {@code plugin-dirs}.
     *
     * @throws ConfigException when an entry of {@code plugin-dirs} is not a path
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
