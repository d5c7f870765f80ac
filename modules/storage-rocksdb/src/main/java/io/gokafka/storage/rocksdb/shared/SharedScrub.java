package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.StorageScrub;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the live chunks of a file for a {@link FileCheck}. Not thread-safe. */
record SharedScrub(Places places, Logs logs) implements StorageScrub {
    private static final int MOVED_CHUNKS_AT_ONCE = 1024;

    /** The least that a disk reads. */
    private static final int PAGE = 4096;

    @Override
    public List<Integer> files() {
        return List.copyOf(places.files().all());
    }

    @Override
    public void checkFile(int file, Listener listener) throws InterruptedException {
        List<Chunk> recent = places.recent().ofFile(file); // first: a file leaves the memory only after it was indexed
        Optional<List<ChunkSummary>> indexed = places.index().read(database -> database.summary(file));
        List<Liveness.Owner> owners = Liveness.Owner.of(logs);
        FileCheck check = new FileCheck(
                places, file, owners.stream().map(Liveness.Owner::image).toList(), listener);
        if (indexed.isEmpty()) {
            check.run(recent);
            return;
        }
        Liveness liveness = new Liveness(owners);
        List<ChunkSummary> live = indexed.get().stream()
                .filter(liveness::isLive)
                .sorted(Comparator.comparingLong(ChunkSummary::log).thenComparingLong(ChunkSummary::firstIndex))
                .toList();
        List<Chunk> chunks = new ArrayList<>();
        for (ChunkSummary summary : live) {
            places
                    .index()
                    .read(database -> database.chunks(
                            summary.log(), summary.segment(), Chunk.Measure.INDEX, summary.nextIndex() - 1, 1))
                    .stream()
                    .filter(chunk -> chunk.file() == file)
                    .forEach(chunks::add);
            // Only an appended file has a limit of rows. The chunks of a moved file lie one after the other.
            if (LogFolder.isMoved(file) && chunks.size() >= MOVED_CHUNKS_AT_ONCE) {
                check.run(chunks);
                chunks.clear();
            }
        }
        check.run(chunks);
    }

    @Override
    public void checkLog(LogId id, Listener listener) throws InterruptedException {
        LogImage log = logs.find(id).map(StoredLog::image).orElse(null);
        if (log == null) {
            return;
        }
        listener.read(log.snapshot().map(LogImage.FramePlace::size).orElse(0)); // which the broker has loaded
        for (Coverage coverage = new Coverage(places, log); !coverage.isComplete(); ) {
            int rows = coverage.advance();
            if (rows == 0) {
                listener.suspect(id, coverage.index());
                coverage.skipSegment();
            }
            listener.read(Math.max(PAGE, rows * Chunk.ROW));
        }
    }
}
