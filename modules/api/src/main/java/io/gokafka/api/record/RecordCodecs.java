package io.gokafka.api.record;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** The available codecs. Thread-safe. */
public final class RecordCodecs {
    private RecordCodecs() {}

    /** Loaded on first use, because most batches are not compressed. */
    private static final class Found {
        static final Map<Compression, RecordCodec> CODECS = find();

        private static Map<Compression, RecordCodec> find() {
            Map<Compression, RecordCodec> found = new EnumMap<>(Compression.class);
            for (RecordCodec codec : ServiceLoader.load(RecordCodec.class, RecordCodec.class.getClassLoader())) {
                found.putIfAbsent(codec.compression(), codec);
            }
            found.put(Compression.GZIP, new GzipCodec());
            return found;
        }
    }

    /**
     * Decompresses a payload of any compression type.
     *
     * @param payload read from its position to its limit, which do not change
     * @param maxBytes the maximum decompressed size; an uncompressed payload needs no memory and has no limit
     * @return the decompressed bytes, read-only; for an uncompressed payload, the same bytes
     * @throws InvalidBatchException if the payload is corrupt or decompresses to more than {@code maxBytes}, or the codec is not available
     */
    public static ByteBuffer decompress(Compression compression, ByteBuffer payload, int maxBytes) {
        // An empty payload stays empty: a batch without records has no payload at all.
        ByteBuffer decompressed = compression == Compression.NONE || !payload.hasRemaining()
                ? payload
                : run(compression, () -> of(compression).decompress(payload, maxBytes));
        return decompressed.asReadOnlyBuffer();
    }

    /**
     * Compresses records.
     *
     * @param records read from its position to its limit, which do not change
     * @return the payload, read-only; the same bytes if no compression is requested
     * @throws InvalidBatchException if the codec is not available
     */
    public static ByteBuffer compress(Compression compression, ByteBuffer records) {
        ByteBuffer payload = compression == Compression.NONE
                ? records
                : run(compression, () -> of(compression).compress(records));
        return payload.asReadOnlyBuffer();
    }

    /** Compresses records at a given level; see {@link RecordCodec#compress(ByteBuffer, int)}. */
    public static ByteBuffer compress(Compression compression, ByteBuffer records, int level) {
        ByteBuffer payload = compression == Compression.NONE
                ? records
                : run(compression, () -> of(compression).compress(records, level));
        return payload.asReadOnlyBuffer();
    }

    private static RecordCodec of(Compression compression) {
        RecordCodec codec = Found.CODECS.get(compression);
        if (codec == null) {
            throw new InvalidBatchException(
                    "no codec found for " + compression + ": add gokafka-compression to the module path or class path");
        }
        return codec;
    }

    /** Treats a native library that cannot be loaded on this system as a missing codec. */
    private static ByteBuffer run(Compression compression, Supplier<ByteBuffer> task) {
        try {
            return task.get();
        } catch (LinkageError e) {
            throw new InvalidBatchException("cannot load the codec for " + compression + ": " + e);
        }
    }
}
