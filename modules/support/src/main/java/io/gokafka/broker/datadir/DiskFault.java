package io.gokafka.broker.datadir;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.Shortage;
import java.io.IOException;
import java.util.List;

/**
 * Distinguishes a failing or full disk from a misconfigured directory, such as one that this user cannot write to. The former may clear up
 * by the next start, while the latter needs a configuration change. Java has no specific exception for this, so the system's message
 * decides.
 */
final class DiskFault {
    private static final List<String> MESSAGES = List.of("Input/output error", "Read-only file system");

    private DiskFault() {}

    /**
     * The exception to throw: {@link StorageException} for a disk fault, and otherwise {@link ConfigException}.
     *
     * @param message for the operator
     */
    static RuntimeException orMistake(String message, IOException failure) {
        boolean ofDisk = Shortage.isCauseOf(failure)
                || MESSAGES.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
        return ofDisk ? new StorageException(message, failure) : new ConfigException(message);
    }
}
