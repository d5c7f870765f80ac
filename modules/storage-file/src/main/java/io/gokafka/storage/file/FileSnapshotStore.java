package io.gokafka.storage.file;

import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.storage.SnapshotCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/** Stores the snapshot in its own file. */
final class FileSnapshotStore implements SnapshotStore {
    private static final int MAGIC = 0x676b7331; // "gks1"

    private final AtomicFile file;
    private final UnsyncedLogs.Notes notes;
    /** Whether the file is known not to exist. */
    private boolean isAbsent;

    /** Creates a store for reading only. */
    FileSnapshotStore(Path directory) {
        this(directory, UnsyncedLogs.Notes.NONE, false);
    }

    /**
     * @param isNew whether the directory was just created
     */
    FileSnapshotStore(Path directory, UnsyncedLogs.Notes notes, boolean isNew) {
        this.isAbsent = isNew;
        this.notes = notes;
        this.file = new AtomicFile(directory, "snapshot", MAGIC);
    }

    @Override
    public synchronized Optional<Snapshot> load() {
        Optional<ByteBuffer> content = isAbsent ? Optional.empty() : file.read();
        isAbsent = content.isEmpty();
        return content.map(bytes -> SnapshotCodec.decode(bytes, file.path().toString()));
    }

    @Override
    public synchronized void store(Snapshot snapshot) {
        isAbsent = false;
        try {
            notes.during(() -> file.replace(ByteBuffer.wrap(SnapshotCodec.encode(snapshot))));
        } catch (IOException e) {
            throw new StorageException("cannot write the snapshot to " + file.path(), e);
        }
    }
}
