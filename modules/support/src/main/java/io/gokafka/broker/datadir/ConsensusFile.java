package io.gokafka.broker.datadir;

import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code consensus}: the name of the consensus plugin that wrote a data directory. Older directories of the built-in engine have
 * none.
 */
public final class ConsensusFile {
    private static final String NAME = "consensus";

    private ConsensusFile() {}

    /** The plugin's name; empty when the directory does not name one. */
    public static Optional<String> read(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return Files.notExists(file)
                    ? Optional.empty()
                    : Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot read " + file + ": " + FileErrors.explain(e), e);
        }
    }

    /**
     * Checks that a broker may use this consensus plugin. A directory without a cluster allows any.
     *
     * @throws ConfigException if another plugin has written the directory
     */
    public static void check(DataDirectory directory, String consensus) {
        Optional<String> stored = read(directory.path());
        if (directory.identity().isPresent() && !ConsensusNames.match(consensus, stored)) {
            String written = ConsensusNames.describe(stored);
            throw new ConfigException(
                    "data directory " + directory.path() + " was created with " + ConsensusNames.explain(stored)
                            + ", not " + ConsensusNames.explain(Optional.of(consensus)) + ": set " + written
                            + ", leave consensus unset, or use another --data-dir. A cluster cannot switch consensus plugins");
        }
    }

    /** Records the plugin, unless the file names it already. Durable on return. */
    public static void write(DataDirectory directory, String consensus) {
        if (!read(directory.path()).equals(Optional.of(consensus))) {
            IdentityFile.replace(directory.path().resolve(NAME), consensus + "\n");
        }
    }
}
