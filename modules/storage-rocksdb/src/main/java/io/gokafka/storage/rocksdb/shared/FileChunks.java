package io.gokafka.storage.rocksdb.shared;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The chunks of an indexed file.
 *
 * @param own the chunks that the file is needed for
 * @param gathered the chunks that the {@link Gatherer} has copied. These chunks keep no file alive, but must be erased when their entries are deleted
 * @param wasGathered whether the {@link Gatherer} is done with the file
 */
record FileChunks(List<ChunkSummary> own, List<ChunkSummary> gathered, boolean wasGathered) {
    /** Empty when the file is not indexed. */
    static Optional<FileChunks> read(OffsetIndex index, int file) {
        return index.read(database -> database.summary(file)
                .map(all -> database.gathered(file)
                        .map(copied -> split(all, copied))
                        .orElseGet(() -> new FileChunks(all, List.of(), false))));
    }

    private static FileChunks split(List<ChunkSummary> all, BitSet copied) {
        return new FileChunks(
                IntStream.range(0, all.size())
                        .filter(i -> !copied.get(i))
                        .mapToObj(all::get)
                        .toList(),
                copied.stream().mapToObj(all::get).toList(),
                true);
    }

    EntryBytes bytes(Liveness liveness) {
        return EntryBytes.of(own, liveness)
                .plus(new EntryBytes(0, EntryBytes.of(gathered, liveness).deleted(), 0));
    }

    Scatter scatter(int file, long length) {
        return wasGathered ? Scatter.NONE : Scatter.of(file, length, own);
    }
}
