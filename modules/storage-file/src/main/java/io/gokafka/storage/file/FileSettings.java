package io.gokafka.storage.file;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.common.file.FileDescriptors;
import java.util.List;

/**
 * The settings of the file storage.
 *
 * @param indexInterval the number of segment bytes between two entries of the sparse index
 * @param maxOpenFiles the number of segment files to keep open, across all logs
 * @param verifySealed whether crash recovery verifies all segments instead of just the last one
 * @param journal the size of the {@link Journal} in bytes; 0 disables it
 */
record FileSettings(long indexInterval, int maxOpenFiles, boolean verifySealed, long journal) {
    static final ConfigKey<Long> INDEX_INTERVAL = ConfigKey.bytes(
            "storage.file.index-interval",
            "4KiB",
            64,
            64L << 20,
            "Number of bytes between entries in a segment's sparse index. Large segments use a wider interval to limit the index size.");

    static final ConfigKey<Integer> MAX_OPEN_FILES = ConfigKey.integer(
            "storage.file.max-open-files",
            8192,
            16,
            1_000_000,
            "Maximum number of open segment files across all partitions, capped at a quarter of ulimit -n. Files in use"
                    + " are never closed, so many concurrent readers can exceed this limit.");

    static final ConfigKey<Boolean> VERIFY_SEALED = ConfigKey.flag(
            "storage.file.verify-sealed",
            false,
            "Verify the checksums of all segments during crash recovery. If false, the broker verifies only the last segment, the only one a crash can damage.");

    static final ConfigKey<Long> JOURNAL = ConfigKey.bytes(
            "storage.file.journal",
            "64MiB",
            0,
            4L << 30,
            "Maximum size of the journal, which batches small fsyncs across all partitions. If 0, each partition fsyncs its own files.");

    static List<ConfigKey<?>> keys() {
        return List.of(INDEX_INTERVAL, MAX_OPEN_FILES, VERIFY_SEALED, JOURNAL);
    }

    static FileSettings of(Settings settings) {
        return new FileSettings(
                settings.get(INDEX_INTERVAL),
                FileDescriptors.forStorage(settings.get(MAX_OPEN_FILES)),
                settings.get(VERIFY_SEALED),
                settings.get(JOURNAL));
    }
}
