package io.gokafka.broker.tier;

import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.common.request.DescribeLeaders;
import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Serializes lists, changes and objects. Future versions must remain able to read this format. */
public final class TierCodec {
    private static final int APPEND = 1;
    private static final int REPLACE = 2;
    private static final int MOVE_LOCAL_START = 3;
    private static final int CLEAR = 4;

    private TierCodec() {}

    /** Encodes a change as a batch, which consumes no offset. */
    public static RecordBatch toBatch(TierChange change, long timestamp) {
        ByteWriter out = new ByteWriter().number(change.number());
        switch (change) {
            case TierChange.Append append -> {
                writeObjects(out.number(APPEND), List.of(append.object()));
                writeTerms(out, append.terms());
            }
            case TierChange.Replace replace -> writeObjects(out.number(REPLACE), replace.objects());
            case TierChange.MoveLocalStart move ->
                writeRecoveries(out.number(MOVE_LOCAL_START).number(move.offset()), move.recoveries());
            case TierChange.Clear _ -> out.number(CLEAR);
        }
        return new ControlBatch(ControlBatch.Type.TIERED, out.toBytes()).toBatch(timestamp);
    }

    /** Decodes a change. Throws {@link InvalidBatchException} if the value is malformed. */
    public static TierChange change(byte[] value) {
        return read(value, in -> {
            long number = in.number();
            return switch (in.integer()) {
                case APPEND -> new TierChange.Append(number, someObjects(in).getFirst(), readTerms(in));
                case REPLACE -> new TierChange.Replace(number, someObjects(in));
                case MOVE_LOCAL_START -> new TierChange.MoveLocalStart(number, in.number(), readRecoveries(in));
                case CLEAR -> new TierChange.Clear(number);
                default -> throw new IllegalArgumentException("unknown kind of change");
            };
        });
    }

    /** Encodes a list. */
    public static byte[] toBytes(TierList list) {
        ByteWriter out =
                new ByteWriter().number(list.changes()).number(list.start()).number(list.localStart());
        writeObjects(out, list.objects());
        writeTerms(out, list.terms());
        writeRecoveries(out, list.recoveries());
        return out.toBytes();
    }

    /** Decodes a list. Throws {@link InvalidBatchException} if the bytes are malformed. */
    public static TierList list(byte[] bytes) {
        return read(
                bytes,
                in -> new TierList(
                        in.number(), in.number(), in.number(), readObjects(in), readTerms(in), readRecoveries(in)));
    }

    private static <T> T read(byte[] bytes, Function<ByteReader, T> content) {
        try {
            ByteReader in = new ByteReader(bytes);
            T value = content.apply(in);
            in.end();
            return value;
        } catch (IllegalArgumentException | ArithmeticException | BufferUnderflowException e) {
            throw new InvalidBatchException("the list of tiered objects is malformed: " + e.getMessage());
        }
    }

    /** Writes objects, prefixed with their count. */
    public static void writeObjects(ByteWriter out, List<TieredObject> objects) {
        out.number(objects.size());
        for (TieredObject each : objects) {
            out.number(each.from())
                    .number(each.end() - each.from())
                    .number(each.term())
                    .number(each.number())
                    .number(each.id())
                    .number(each.size())
                    .number(each.checksum())
                    .number(each.bytes())
                    .number(each.maxTimestamp())
                    .number(each.maxRecordTimestamp())
                    .number(each.objects());
        }
    }

    /** Reads what {@link #writeObjects} wrote. Fails like {@link ByteReader}. */
    public static List<TieredObject> readObjects(ByteReader in) {
        return IntStream.range(0, in.length())
                .mapToObj(_ -> {
                    long from = in.number();
                    return new TieredObject(
                            from,
                            from + in.number(),
                            in.number(),
                            in.number(),
                            in.number(),
                            in.integer(),
                            in.integer(),
                            in.number(),
                            in.number(),
                            in.number(),
                            in.integer());
                })
                .toList();
    }

    private static List<TieredObject> someObjects(ByteReader in) {
        List<TieredObject> objects = readObjects(in);
        if (objects.isEmpty()) {
            throw new IllegalArgumentException("a change has no object");
        }
        return objects;
    }

    private static void writeRecoveries(ByteWriter out, List<DescribeLeaders.Recovery> recoveries) {
        out.number(recoveries.size());
        recoveries.forEach(each -> out.number(each.term()).number(each.offset()).number(each.time()));
    }

    private static List<DescribeLeaders.Recovery> readRecoveries(ByteReader in) {
        return IntStream.range(0, in.length())
                .mapToObj(_ -> new DescribeLeaders.Recovery(in.number(), in.number(), in.number()))
                .toList();
    }

    private static void writeTerms(ByteWriter out, List<TierList.Term> terms) {
        out.number(terms.size());
        terms.forEach(each -> out.number(each.term()).number(each.offset()));
    }

    private static List<TierList.Term> readTerms(ByteReader in) {
        return IntStream.range(0, in.length())
                .mapToObj(_ -> new TierList.Term(in.number(), in.number()))
                .toList();
    }
}
