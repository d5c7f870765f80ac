package io.gokafka.storage.file;

import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.common.storage.VoteCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores the vote in its own file. Every load rereads the file, to detect corruption and to see what a failed write left behind. */
final class FileVoteStore implements VoteStore {
    private static final int MAGIC = 0x676b7631; // "gkv1"

    private final AtomicFile file;
    private final UnsyncedLogs.Notes notes;
    /** Whether the file is known not to exist. */
    private boolean isAbsent;

    /** Creates a store for reading only. */
    FileVoteStore(Path directory) {
        this(directory, UnsyncedLogs.Notes.NONE, BulkSync.NEVER, false);
    }

    /**
     * @param isNew whether the directory was just created
     */
    FileVoteStore(Path directory, UnsyncedLogs.Notes notes, BulkSync syncs, boolean isNew) {
        this.isAbsent = isNew;
        this.notes = notes;
        this.file = new AtomicFile(directory, "vote", MAGIC, syncs);
    }

    /** Makes the vote durable after a write that failed, or during which the process was killed. */
    synchronized void writeAgain() throws IOException {
        file.writeAgain();
    }

    @Override
    public synchronized Vote load() {
        return isAbsent
                ? Vote.NONE
                : file.read()
                        .map(bytes -> VoteCodec.decode(bytes, file.path().toString()))
                        .orElse(Vote.NONE);
    }

    @Override
    public synchronized void store(Vote vote) {
        isAbsent = false;
        try {
            notes.during(() -> file.overwrite(ByteBuffer.wrap(VoteCodec.encode(vote))));
        } catch (IOException e) {
            throw new StorageException("cannot write the vote to " + file.path(), e);
        }
    }

    /** Whether one vote can overwrite the other in place. */
    static boolean haveSameLength(Vote one, Vote other) {
        return VoteCodec.encode(one).length == VoteCodec.encode(other).length;
    }

    /** Overwrites a vote of the same length in place, without an fsync. */
    synchronized void storeUnsynced(Vote vote) {
        try {
            DiskFiles.writeOver(file.path(), ByteBuffer.wrap(file.bytesOf(ByteBuffer.wrap(VoteCodec.encode(vote)))));
        } catch (IOException e) {
            throw new StorageException("cannot write the vote to " + file.path(), e);
        }
    }

    /** Deletes the vote. The deletion is durable only after the directory is fsynced. */
    synchronized void deleteUnsynced() throws IOException {
        Files.deleteIfExists(file.path());
    }
}
