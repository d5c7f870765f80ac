package io.gokafka.broker.datadir;

import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The text files that a recovery, a fork or a refusal leaves in a data directory. Each change is atomic, and durable on return. The caller
 * holds the directory's lock.
 */
public enum RecoveryFile {
    /** A recovery has started but not finished. Lists the survivors, and prevents startup. */
    UNFINISHED("recovery.unfinished"),
    /** The addresses of the brokers that the last recovery left out. */
    LOST_BROKERS("recovery.lost-brokers"),
    /** The cluster was recovered without this broker. Holds the error message, and prevents startup. */
    FENCED("recovery.fenced"),

    /** The directory founded a new cluster where another cluster's member used to be. Holds the error message, and prevents startup. */
    SECOND_CLUSTER("second-cluster"),

    /** The directory is a copy in a cluster of its own. Holds that cluster's ID and the fork's name. */
    FORK("fork");

    private final String fileName;

    RecoveryFile(String fileName) {
        this.fileName = fileName;
    }

    /** The file's path. */
    public Path in(Path directory) {
        return directory.resolve(fileName).toAbsolutePath().normalize();
    }

    /** The file's text; empty if it does not exist. */
    public Optional<String> read(Path directory) {
        Path file = in(directory);
        try {
            return Files.notExists(file) ? Optional.empty() : Optional.of(Files.readString(file));
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot read " + file + ": " + FileErrors.explain(e), e);
        }
    }

    /** Creates or replaces the file. */
    public void write(Path directory, String text) {
        IdentityFile.replace(in(directory), text);
    }

    /** Deletes the file, if there is one. */
    public void delete(Path directory) {
        try {
            if (Files.deleteIfExists(in(directory))) {
                IdentityFile.syncDirectory(directory);
            }
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot delete " + in(directory) + ": " + FileErrors.explain(e), e);
        }
    }
}
