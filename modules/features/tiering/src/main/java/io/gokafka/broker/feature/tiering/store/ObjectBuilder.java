package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Builds one data object. Not thread-safe. */
public final class ObjectBuilder {
    /** The maximum size of an object's batches. Only a single batch may exceed it. */
    public static final int MAX_BYTES = 8_000_000;

    /** Only objects below this size in bytes are merged. */
    public static final int SMALL_BYTES = 1_000_000;

    /** A chunk fits in one fetch with Kafka's default {@code max.partition.fetch.bytes}. Only a single batch may exceed it. */
    static final int CHUNK_BYTES = 1_000_000;

    private static final int FOOTER_ROOM = 16 << 10;

    private final List<Footer.Chunk> chunks = new ArrayList<>();
    private ByteBuffer bytes = ByteBuffer.allocate(4 * FOOTER_ROOM);
    private int chunkPosition;
    private long chunkTimestamp = -1;
    private long lastEnd;
    private long maxTimestamp = -1;

    /** Starts an empty object. */
    public ObjectBuilder() {}

    /** Adds the next batch. */
    public void add(RecordBatch batch) {
        int inChunk = bytes.position() - chunkPosition;
        if (inChunk > 0 && inChunk + batch.sizeInBytes() > CHUNK_BYTES) {
            endChunk(lastEnd);
        }
        makeRoom(batch.sizeInBytes(), Math.min(12 * bytes.capacity(), MAX_BYTES + FOOTER_ROOM));
        bytes.put(batch.buffer().duplicate());
        lastEnd = batch.nextOffset();
        maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        chunkTimestamp = batch.isControl() ? chunkTimestamp : Math.max(chunkTimestamp, batch.maxTimestamp());
    }

    private void makeRoom(int more, int wantedCapacity) {
        if (bytes.remaining() < more) {
            bytes = ByteBuffer.allocate(Math.max(bytes.position() + more + FOOTER_ROOM, wantedCapacity))
                    .put(bytes.flip());
        }
    }

    private void endChunk(long end) {
        int size = bytes.position() - chunkPosition;
        chunks.add(new Footer.Chunk(
                chunkPosition, size, ObjectFormat.checksum(bytes.slice(chunkPosition, size)), end, chunkTimestamp));
        chunkPosition = bytes.position();
        chunkTimestamp = -1;
    }

    /** Finishes the object, whose range starts at {@code from}. See {@link TieredObject} for {@code term} and {@code number}. */
    public Upload finish(TierLog log, long from, PartitionTier.Cut cut, long term, long number) {
        endChunk(cut.end());
        int batchBytes = bytes.position();
        ObjectFormat.Place place = new ObjectFormat.Place(log, from, cut.end(), term, number);
        ByteBuffer footer = ObjectFormat.section(place, new Footer(chunks, cut.aborted())::write);
        makeRoom(footer.remaining(), 0);
        long ofRecords =
                chunks.stream().mapToLong(Footer.Chunk::maxTimestamp).max().orElseThrow();
        return place.upload(bytes.put(footer).flip(), batchBytes, maxTimestamp, ofRecords, 0);
    }
}
