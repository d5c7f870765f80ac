package io.gokafka.common.file;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains a failed file operation. Java's own messages often contain only the path, with the reason implied by the class name. */
public final class FileErrors {
    private FileErrors() {}

    /** The reason and, where there is an obvious one, the remedy. Begins with the path if the failure names one. */
    public static String explain(Throwable failure) {
        if (failure instanceof UncheckedIOException && failure.getCause() != null) {
            return explain(failure.getCause());
        }
        String reason = reason(failure);
        return reason + remedy(failure, reason.toLowerCase(Locale.ROOT));
    }

    /** A failure's message, followed by the explanation of the file operation that caused it, unless the message already gives a reason. */
    public static String withCause(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof IOException && !message.contains(reason(cause))
                ? message + ": " + explain(cause)
                : message;
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case NoSuchFileException e -> e.getFile() + " does not exist";
            case AccessDeniedException e -> e.getFile() + ": permission denied";
            case FileAlreadyExistsException e -> e.getFile() + " already exists";
            case NotDirectoryException e -> e.getFile() + ": not a directory";
            case DirectoryNotEmptyException e -> e.getFile() + " is not empty";
            case CharacterCodingException _ -> "it is not valid UTF-8";
            case EOFException e when e.getMessage() == null -> "unexpected end of file";
            default -> Objects.requireNonNullElse(failure.getMessage(), "no reason given");
        };
    }

    /** A container's user may have a different name on the host, or none at all, so the numeric ID is added. */
    private static String user() {
        String name = System.getProperty("user.name", "?");
        return userId().map(id -> name.equals("?") ? "uid " + id : "user '" + name + "' (uid " + id + ")")
                .orElse("user '" + name + "'");
    }

    /** This process's user ID; empty on systems other than Linux. */
    public static Optional<String> userId() {
        try {
            return Optional.of(
                    Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString());
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String remedy(Throwable failure, String reason) {
        if (failure instanceof NoSuchFileException) {
            return "; check the path";
        }
        if (failure instanceof FileAlreadyExistsException || failure instanceof DirectoryNotEmptyException) {
            return "; move it or choose another path";
        }
        if (failure instanceof CharacterCodingException) {
            return "; save it as UTF-8";
        }
        return Stream.of(
                        Map.entry("permission denied", "give " + user() + " access to it"),
                        Map.entry("is a directory", "specify a file instead"),
                        Map.entry("not a directory", "part of the path is a file, so choose another path"),
                        Map.entry("read-only file system", "mount it read-write or choose another path"),
                        Map.entry("no space left", "free up disk space"),
                        Map.entry("quota exceeded", "free up disk space"),
                        Map.entry("too many open files", "raise the open file limit (ulimit -n)"),
                        Map.entry("input/output error", "check the disk"))
                .filter(known -> reason.contains(known.getKey()))
                .map(known -> "; " + known.getValue())
                .findFirst()
                .orElse("");
    }
}
