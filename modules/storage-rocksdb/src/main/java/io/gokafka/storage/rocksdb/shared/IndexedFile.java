package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Everything that the index stores about one complete file. */
record IndexedFile(int file, long length, List<Chunk> chunks) {
    /**
     * The result of a scan.
     *
     * @param isReadable false if the file is missing, or the disk could not read part of it
     */
    record Scan(IndexedFile found, boolean isReadable) {}

    /**
     * Substitutes already indexed copies for the chunks of quiet logs. Otherwise a rebuild would point readers back at the originals, which
     * would then be gathered again.
     */
    IndexedFile withGatheredCopies(IndexDatabase database, SharedFiles files) {
        Set<Long> quiet = GatherPolicy.quietLogs(
                file, length, chunks.stream().map(ChunkSummary::of).toList());
        return new IndexedFile(
                file,
                length,
                chunks.stream()
                        .map(chunk -> quiet.contains(chunk.log()) ? copyOrSelf(chunk, database, files) : chunk)
                        .toList());
    }

    private static Chunk copyOrSelf(Chunk chunk, IndexDatabase database, SharedFiles files) {
        return database
                .chunks(
                        chunk.log(),
                        chunk.segment(),
                        Chunk.Measure.INDEX,
                        chunk.end().index() - 1,
                        1)
                .stream()
                .filter(copy -> LogFolder.isMoved(copy.file()) && files.has(copy.file()))
                .filter(copy -> copy.start().equals(chunk.start()) && copy.end().equals(chunk.end()))
                .findAny()
                .orElse(chunk);
    }

    /** Reads a file. Damaged frames are left out, so reads of their entries report damage. */
    static Scan scan(LogFolder folder, int file, long salt) throws IOException {
        long length = Disk.sizeOf(folder.file(file));
        RecentChunks chunks = new RecentChunks();
        try (FrameScanner scanner = new FrameScanner(folder, Place.startOf(file), salt)) {
            for (Optional<FrameScanner.Item> item = scanner.next(); item.isPresent(); item = scanner.next()) {
                if (item.get() instanceof FrameScanner.Whole(long place, FrameHeader header, ByteBuffer body)
                        && header.type().hasEntries()) {
                    chunks.add(place, Run.decode(header.log(), body));
                }
            }
            return new Scan(
                    new IndexedFile(file, length, chunks.ofFile(file)), length >= 0 && !scanner.metUnreadable(0));
        }
    }
}
