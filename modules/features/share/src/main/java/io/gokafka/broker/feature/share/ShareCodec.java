package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.share.StoredShare.Origin;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes {@link ShareRecord}s and stored states. These are stored formats, so a change needs a new type number and a new feature level.
 * Pure.
 */
final class ShareCodec {
    private static final int OPENED = 1;
    private static final int WRITTEN = 2;
    private static final int RESET = 3;
    private static final int TOPIC_DELETED = 4;
    private static final int GROUP_DELETED = 5;
    private static final int WRITTEN_WITH_LOSSES = 6;
    private static final int IMPORTED = 7;
    private static final int IMPORTED_WITH_TERM = 8;
    private static final int WRITTEN_WITH_RECEIPTS = 9;

    /** The oldest snapshot format. */
    static final int FIRST_IMAGE = 1;

    /** Adds the counts of dropped and expired records. */
    static final int IMAGE_WITH_LOSSES = 2;

    /** Adds generations, locks and reasons. */
    static final int IMAGE_WITH_RECEIPTS = 3;

    /** A stage is stored as its index in this list. */
    private static final List<Stage> STAGES = List.of(Stage.AVAILABLE, Stage.EXHAUSTED, Stage.REJECTED, Stage.FINISHED);

    private ShareCodec() {}

    static StateRecord encode(ShareRecord record) {
        ByteWriter out = new ByteWriter();
        int type = switch (record) {
            case ShareRecord.Opened(ShareState.Key key, long term, long start, Origin origin) -> {
                write(write(out, key).number(term).number(start), origin);
                yield OPENED;
            }
            case ShareRecord.Written(Write w) -> {
                boolean hasReceipts = hasReceipts(w.ranges());
                write(write(out, w.key()).number(w.epoch()).number(w.term()), w.ranges(), hasReceipts);
                out.number(w.retried()).number(w.dead());
                if (w.dropped() == 0 && w.expired() == 0 && !hasReceipts) {
                    yield WRITTEN;
                }
                out.number(w.dropped()).number(w.expired());
                yield hasReceipts ? WRITTEN_WITH_RECEIPTS : WRITTEN_WITH_LOSSES;
            }
            case ShareRecord.Reset(ShareState.Key key, long start, Origin origin) -> {
                write(write(out, key).number(start), origin);
                yield RESET;
            }
            case ShareRecord.Imported(ShareState state, Origin origin, long partitionTerm) -> {
                write(out, state.key()).number(state.epoch()).number(state.term());
                write(out.number(state.endOffset()), state.ranges());
                write(out, origin);
                if (partitionTerm == 0) {
                    yield IMPORTED;
                }
                out.number(partitionTerm);
                yield IMPORTED_WITH_TERM;
            }
            case ShareRecord.TopicDeleted(String group, UUID topicId) -> {
                write(out.text(group), topicId);
                yield TOPIC_DELETED;
            }
            case ShareRecord.GroupDeleted(String group, long version) -> {
                out.text(group).number(version);
                yield GROUP_DELETED;
            }
        };
        FeatureLevel needs = type >= IMPORTED_WITH_TERM ? FeatureLevel.REMOVALS : FeatureLevel.BASE;
        return new StateRecord(new byte[] {(byte) type}, out.toBytes(), needs);
    }

    /** Throws a {@link RuntimeException} if the bytes are not a valid record. */
    static ShareRecord decode(byte @Nullable [] type, byte @Nullable [] value) {
        if (type == null || type.length != 1 || value == null) {
            throw new IllegalArgumentException("share group state record is missing its type or value");
        }
        ByteReader in = new ByteReader(value);
        ShareRecord record = switch (type[0]) {
            case OPENED -> new ShareRecord.Opened(key(in), in.number(), in.number(), origin(in));
            case WRITTEN ->
                new ShareRecord.Written(
                        new Write(key(in), in.number(), in.number(), ranges(in), in.number(), in.number(), 0, 0));
            case WRITTEN_WITH_LOSSES, WRITTEN_WITH_RECEIPTS ->
                new ShareRecord.Written(new Write(
                        key(in),
                        in.number(),
                        in.number(),
                        ranges(in, type[0] == WRITTEN_WITH_RECEIPTS),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.number()));
            case RESET -> new ShareRecord.Reset(key(in), in.number(), origin(in));
            case IMPORTED, IMPORTED_WITH_TERM ->
                new ShareRecord.Imported(
                        new ShareState(key(in), in.number(), in.number(), in.number(), ranges(in), 0, 0),
                        origin(in),
                        type[0] == IMPORTED ? 0 : in.number());
            case TOPIC_DELETED -> new ShareRecord.TopicDeleted(in.text(), uuid(in));
            case GROUP_DELETED -> new ShareRecord.GroupDeleted(in.text(), in.number());
            default -> throw new IllegalArgumentException("unknown share group state record type " + type[0]);
        };
        in.end();
        return record;
    }

    static boolean hasReceipts(ShareState state) {
        return !state.ended().isEmpty() || hasReceipts(state.ranges());
    }

    private static boolean hasReceipts(List<Range> ranges) {
        return ranges.stream().anyMatch(range -> range.generation() > 0);
    }

    /** Writes a state without its group, in a snapshot format from {@link #IMAGE_WITH_LOSSES} on. */
    static void write(ByteWriter out, StoredShare share, int format) {
        ShareState state = share.toState();
        boolean withReceipts = format >= IMAGE_WITH_RECEIPTS;
        write(out, state.key().topicId()).number(state.key().partition());
        write(out.number(state.epoch()).number(state.term()).number(state.endOffset()), state.ranges(), withReceipts);
        out.number(state.retried()).number(state.dead());
        out.number(state.dropped()).number(state.expired());
        if (withReceipts) {
            write(out, state.ended(), true);
        }
        write(out, share.origin());
    }

    static StoredShare share(ByteReader in, String group, int format) {
        ShareState.Key key = new ShareState.Key(group, uuid(in), in.integer());
        boolean withLosses = format >= IMAGE_WITH_LOSSES;
        boolean withReceipts = format >= IMAGE_WITH_RECEIPTS;
        return new StoredShare(
                new ShareState(
                        key,
                        in.number(),
                        in.number(),
                        in.number(),
                        ranges(in, withReceipts),
                        in.number(),
                        in.number(),
                        withLosses ? in.number() : 0,
                        withLosses ? in.number() : 0,
                        withReceipts ? ranges(in, true) : List.of()),
                origin(in));
    }

    private static ByteWriter write(ByteWriter out, ShareState.Key key) {
        return write(out.text(key.group()), key.topicId()).number(key.partition());
    }

    private static ShareState.Key key(ByteReader in) {
        return new ShareState.Key(in.text(), uuid(in), in.integer());
    }

    static ByteWriter write(ByteWriter out, UUID id) {
        return out.number(id.getMostSignificantBits()).number(id.getLeastSignificantBits());
    }

    static UUID uuid(ByteReader in) {
        return new UUID(in.number(), in.number());
    }

    private static void write(ByteWriter out, Origin origin) {
        out.number(origin.index()).number(origin.partitionCount());
    }

    private static Origin origin(ByteReader in) {
        return new Origin(in.number(), in.integer());
    }

    /** Writes ranges without what concerns receipts, which only the cluster that issued them accepts. */
    static void write(ByteWriter out, List<Range> ranges) {
        write(out, ranges, false);
    }

    /** Offsets are deltas from the previous range, which are usually small. */
    private static void write(ByteWriter out, List<Range> ranges, boolean withReceipts) {
        out.number(ranges.size());
        long previous = 0;
        for (Range range : ranges) {
            out.number(range.firstOffset() - previous).number(range.lastOffset() - range.firstOffset());
            out.number(STAGES.indexOf(range.stage()))
                    .number(range.deliveryCount())
                    .number(range.dueTime());
            if (withReceipts) {
                out.number(range.generation()).number(range.lockMillis()).text(range.reason());
            }
            previous = range.lastOffset();
        }
    }

    static List<Range> ranges(ByteReader in) {
        return ranges(in, false);
    }

    private static List<Range> ranges(ByteReader in, boolean withReceipts) {
        List<Range> ranges = new ArrayList<>();
        long previous = 0;
        for (int left = in.length(); left > 0; left--) {
            long first = previous + in.number();
            previous = first + in.number();
            ranges.add(new Range(
                    first,
                    previous,
                    STAGES.get(in.integer()),
                    in.integer(),
                    in.number(),
                    withReceipts ? in.integer() : 0,
                    withReceipts ? in.number() : 0,
                    withReceipts ? in.text() : ""));
        }
        return ranges;
    }
}
