package io.gokafka.storage.rocksdb.common;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.Shortage;
import java.io.IOException;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Translates RocksDB's exceptions into those of the storage SPI. */
public final class Faults {
    private static final String NO_SPACE = "No space left on device";
    private static final String NO_FILE = "No such file or directory";
    /** Linux's message for EIO. On a read, it usually means a bad sector. */
    private static final String UNREADABLE = "Input/output error";
    /** Phrases that identify a failed read in RocksDB's messages. A failed write or fsync does not imply corruption. */
    private static final List<String> READS = List.of(
            "While pread",
            "While reading file sequentially",
            "While open a file for random read",
            "While opening a file for sequentially reading",
            "while stat a file for size");

    private Faults() {}

    /**
     * Translates the failure of a read.
     *
     * @param what the operation that failed, for the operator
     */
    public static StorageException of(String what, RocksDBException e) {
        return isDamage(e) ? damage(what, e) : new StorageException(what + ": " + e.getMessage(), asWithFiles(e));
    }

    /**
     * Translates a failure to open the database. A missing file counts as corruption too, although RocksDB reports only an I/O error.
     *
     * @param what the operation that failed, for the operator
     */
    public static StorageException ofOpening(String what, RocksDBException e) {
        boolean isMissing = e.getStatus() != null
                && e.getStatus().getCode() == Status.Code.IOError
                && String.valueOf(e.getMessage()).contains(NO_FILE);
        return isMissing ? damage(what, e) : of(what, e);
    }

    /**
     * Whether RocksDB reports corrupt bytes, an unreadable sector or a missing file. RocksDB also reports corruption when a read fails for
     * lack of a resource such as file descriptors; that case is excluded.
     */
    private static boolean isDamage(RocksDBException e) {
        if (e.getStatus() == null) {
            return false;
        }
        Status.Code code = e.getStatus().getCode();
        return (code == Status.Code.Corruption && !isShortage(e))
                || (code == Status.Code.IOError && isLost(String.valueOf(e.getMessage())));
    }

    private static boolean isShortage(RocksDBException e) {
        return Shortage.isCauseOf(new IOException(e.getMessage()));
    }

    private static boolean isLost(String message) {
        return (message.contains(UNREADABLE) || message.contains(NO_FILE))
                && READS.stream().anyMatch(message::contains);
    }

    /**
     * Translates a failure to read a file that RocksDB does not manage.
     *
     * @param what the operation that failed, for the operator
     */
    public static StorageException ofReading(String what, IOException e) {
        return isUnreadable(e)
                ? new CorruptLogException(what + ": " + e.getMessage(), e)
                : new StorageException(what, e);
    }

    /** Whether a read failed with EIO. */
    public static boolean isUnreadable(IOException e) {
        return String.valueOf(e.getMessage()).contains(UNREADABLE);
    }

    private static CorruptLogException damage(String what, RocksDBException e) {
        return new CorruptLogException(what + ": " + e.getMessage(), e);
    }

    /** Converts an I/O error or resource exhaustion into an {@link IOException} that contains the operating system's message. */
    private static Throwable asWithFiles(RocksDBException e) {
        Status status = e.getStatus();
        if (!isShortage(e) && (status == null || status.getCode() != Status.Code.IOError)) {
            return e;
        }
        String message = String.valueOf(e.getMessage());
        boolean untold = status != null && status.getSubCode() == Status.SubCode.NoSpace && !message.contains(NO_SPACE);
        return new IOException(untold ? NO_SPACE + ": " + message : message, e);
    }
}
