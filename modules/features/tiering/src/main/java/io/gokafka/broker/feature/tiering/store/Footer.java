package io.gokafka.broker.feature.tiering.store;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.tier.AbortedRange;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The end of an object with batches. The footer lets a reader download and verify one chunk of the object.
 *
 * @param aborted the aborted transactions that have a batch in the object, by their first offsets
 */
public record Footer(List<Chunk> chunks, List<AbortedRange> aborted) {
    /**
     * Whole batches that are downloaded together.
     *
     * @param position of the first byte in the object
     * @param end the offset at which the next chunk begins
     * @param maxTimestamp of the records, without markers
     */
    public record Chunk(int position, int size, int checksum, long end, long maxTimestamp) {}

    /** The chunk that has an offset, and the chunks after that chunk. */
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
