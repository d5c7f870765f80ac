package io.gokafka.common.file;

import io.gokafka.api.storage.StorageException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A resource that a process or machine can temporarily run out of. A log that failed for this reason is not corrupt: once the resource is
 * available again, the log can be opened as after a crash. There is no dedicated exception for any of these, only the operating system's
 * message in an {@link IOException} among the causes of a {@link StorageException}.
 */
public enum Shortage {
    /** The disk, or a quota, is full. */
    SPACE,
    /** The process or the system has reached its limit on open files and connections. */
    FILES,
    /** The system is out of memory. */
    MEMORY,
    /** Some other system resource is temporarily unavailable. */
    RESOURCES;

    private static final Map<String, Shortage> MESSAGES = Map.of(
            "No space left on device",
            SPACE,
            "Disk quota exceeded",
            SPACE,
            "Disc quota exceeded",
            SPACE, // macOS
            "not enough space on the disk",
            SPACE, // Windows in English
            "Too many open files",
            FILES,
            "Cannot allocate memory",
            MEMORY,
            "Resource temporarily unavailable",
            RESOURCES);

    /** The shortage that a failure, or one of its causes, represents; empty for anything else, such as a disk read error. */
    public static Optional<Shortage> of(@Nullable Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (cause instanceof IOException && message != null) {
                for (Map.Entry<String, Shortage> shortage : MESSAGES.entrySet()) {
                    if (message.contains(shortage.getKey())) {
                        return Optional.of(shortage.getValue());
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a failure, or one of its causes, is a shortage that may be temporary. */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return of(failure).isPresent();
    }
}
