package io.gokafka.broker.feature.tiering.store;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.tier.AbortedRange;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The end of a data object, which lets a reader download and verify a single chunk.
 *
 * @param aborted the aborted transactions with a batch in the object, ordered by first offset
 */
public record Footer(List<Chunk> chunks, List<AbortedRange> aborted) {
    /**
     * Whole batches that are downloaded together.
     *
     * @param position the chunk's byte position in the object
     * @param end the offset at which the next chunk begins
     * @param maxTimestamp the highest record timestamp, ignoring markers
     */
    public record Chunk(int position, int size, int checksum, long end, long maxTimestamp) {}

    /** The chunk that contains an offset, and all later ones. */
    public List<Chunk> from(long offset) {
        return chunks.stream().dropWhile(chunk -> chunk.end() <= offset).toList();
    }

    void write(ByteWriter out) {
        out.number(chunks.size());
        chunks.forEach(each -> out.number(each.position())
                .number(each.size())
                .number(each.checksum())
                .number(each.end())
                .number(each.maxTimestamp()));
        out.number(aborted.size());
        aborted.forEach(
                each -> out.number(each.producerId()).number(each.firstOffset()).number(each.markerOffset()));
    }

    static Footer read(ByteReader in) {
        return new Footer(
                IntStream.range(0, in.length())
                        .mapToObj(_ -> new Chunk(in.integer(), in.integer(), in.integer(), in.number(), in.number()))
                        .toList(),
                IntStream.range(0, in.length())
                        .mapToObj(_ -> new AbortedRange(in.number(), in.number(), in.number()))
                        .toList());
    }
}
