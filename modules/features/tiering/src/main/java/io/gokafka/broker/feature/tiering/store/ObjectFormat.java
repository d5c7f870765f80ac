package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierLog;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Encodes the trailing section of every object, which is all that an index object contains. Later releases must remain able to read these
 * bytes. Pure.
 */
public final class ObjectFormat {
    private static final int MAGIC = 0x474b_544f; // GKTO
    private static final int VERSION = 1;
    private static final int TRAILER_BYTES = 3 * Integer.BYTES;

    /** Identifies the object that a section belongs to. See {@link TieredObject} for the fields. */
    record Place(TierLog log, long from, long end, long term, long number) {
        static Place of(TierLog log, TieredObject object) {
            return new Place(log, object.from(), object.end(), object.term(), object.number());
        }

        private byte[] bytes() {
            return log.place(from, end, term, number);
        }

        /** The same bytes at the same place get the same key, so a repeated upload leaves no duplicate. */
        Upload upload(ByteBuffer content, long bytes, long maxTimestamp, long maxRecordTimestamp, int objects) {
            int checksum = checksum(content);
            long id = TierLog.idOf(bytes(), content.remaining(), checksum);
            return new Upload(
                    log,
                    new TieredObject(
                            from,
                            end,
                            term,
                            number,
                            id,
                            content.remaining(),
                            checksum,
                            bytes,
                            maxTimestamp,
                            maxRecordTimestamp,
                            objects),
                    content);
        }
    }

    private ObjectFormat() {}

    /** Builds an index of consecutive data objects. */
    public static Upload index(TierLog log, List<TieredObject> objects, long term, long number) {
        Place place =
                new Place(log, objects.getFirst().from(), objects.getLast().end(), term, number);
        return place.upload(
                section(place, out -> TierCodec.writeObjects(out, objects)),
                objects.stream().mapToLong(TieredObject::bytes).sum(),
                objects.stream().mapToLong(TieredObject::maxTimestamp).max().orElseThrow(),
                objects.stream()
                        .mapToLong(TieredObject::maxRecordTimestamp)
                        .max()
                        .orElseThrow(),
                objects.size());
    }

    static ByteBuffer section(Place place, Consumer<ByteWriter> content) {
        ByteWriter out = new ByteWriter().number(VERSION).bytes(place.bytes());
        content.accept(out);
        byte[] bytes = out.toBytes();
        return ByteBuffer.allocate(bytes.length + TRAILER_BYTES)
                .put(bytes)
                .putInt(checksum(ByteBuffer.wrap(bytes)))
                .putInt(bytes.length)
                .putInt(MAGIC)
                .flip();
    }

    /** Where the trailing section of a complete object starts; empty if the object's end is corrupt. */
    static OptionalInt sectionPosition(ByteBuffer whole) {
        int end = whole.remaining() - TRAILER_BYTES;
        int length = end < 0 ? -1 : whole.slice().getInt(end + Integer.BYTES);
        return length < 0 || length > end ? OptionalInt.empty() : OptionalInt.of(end - length);
    }

    /** Empty if the bytes are corrupt or belong to another object. */
    static <T> Optional<T> parse(ByteBuffer section, Place place, Function<ByteReader, T> content) {
        int length = section.remaining() - TRAILER_BYTES;
        ByteBuffer all = section.slice();
        if (length < 0 || all.getInt(length) != checksum(all.slice(0, length))) {
            return Optional.empty();
        }
        byte[] bytes = new byte[length];
        all.get(bytes);
        try {
            ByteReader in = new ByteReader(bytes);
            return in.number() == VERSION && Arrays.equals(in.bytes(), place.bytes())
                    ? Optional.of(content.apply(in))
                    : Optional.empty();
        } catch (IllegalArgumentException | ArithmeticException | BufferUnderflowException | InvalidBatchException e) {
            return Optional.empty();
        }
    }

    static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }
}
