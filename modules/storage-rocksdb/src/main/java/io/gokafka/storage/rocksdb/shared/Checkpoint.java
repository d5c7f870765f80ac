package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;

/**
 * The state of all logs at the start of an appended file.
 *
 * @param salt chosen at random for the life of the storage: see {@link FrameHeader}
 * @param file a replay begins with this file
 * @param nextNumber above the numbers of all logs and segments so far
 * @param movedFiles how many files of moved entries were begun so far
 * @param isOfStop whether the broker stopped in good order here, so that no frame follows
 */
record Checkpoint(long salt, int file, long nextNumber, int movedFiles, boolean isOfStop, List<LogImage> logs) {
    static Checkpoint ofNewStorage() {
        return new Checkpoint(new SecureRandom().nextLong(), 1, 1, 0, false, List.of());
    }

    Checkpoint ofStop() {
        return new Checkpoint(salt, file, nextNumber, movedFiles, true, logs);
    }

    void encode(Encoder out) {
        out.putLong(salt);
        out.putInt(file);
        out.putLong(nextNumber);
        out.putInt(movedFiles);
        out.putInt(isOfStop ? 1 : 0);
        out.putAll(logs, LogImage::encode);
    }

    static Checkpoint decode(ByteBuffer in) {
        return new Checkpoint(
                in.getLong(),
                in.getInt(),
                in.getLong(),
                in.getInt(),
                in.getInt() != 0,
                Decoder.list(in, LogImage::decode));
    }
}
