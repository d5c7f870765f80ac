package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.VoteCodec;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The state of one log, as stored in a checkpoint. Immutable.
 *
 * @param number identifies the log in frames and in the index; survives a rename and is never reused
 * @param vote the most recently stored vote
 * @param snapshot the frame that holds the log's latest snapshot
 * @param damage why the log cannot be opened, if replay found that it lost a frame or a conversion found it corrupt; never cleared
 */
record LogImage(
        long number, LogId id, LogLayout layout, Vote vote, Optional<FramePlace> snapshot, Optional<String> damage) {
    /** Where a frame begins, and its size with the header. */
    record FramePlace(long place, int size) {
        int file() {
            return Place.file(place);
        }
    }

    static LogImage created(long number, LogId id, long firstSegment) {
        LogLayout layout = LogLayout.empty(Segment.empty(firstSegment, 1, 0), 0, 0);
        return new LogImage(number, id, layout, Vote.NONE, Optional.empty(), Optional.empty());
    }

    LogImage with(LogLayout changed) {
        return new LogImage(number, id, changed, vote, snapshot, damage);
    }

    LogImage named(LogId changed) {
        return new LogImage(number, changed, layout, vote, snapshot, damage);
    }

    LogImage with(Vote changed) {
        return new LogImage(number, id, layout, changed, snapshot, damage);
    }

    LogImage withSnapshot(long place, FrameHeader header) {
        FramePlace frame = new FramePlace(place, Math.toIntExact(header.frameSize()));
        return new LogImage(number, id, layout, vote, Optional.of(frame), damage);
    }

    /** Keeps the first reason. */
    LogImage damaged(String how) {
        return new LogImage(number, id, layout, vote, snapshot, damage.or(() -> Optional.of(how)));
    }

    void encode(Encoder out) {
        out.putLong(number);
        out.putText(id.value());
        layout.encode(out);
        out.putBytes(VoteCodec.encode(vote));
        out.putAll(snapshot.stream().toList(), (frame, to) -> {
            to.putLong(frame.place());
            to.putInt(frame.size());
        });
        out.putText(damage.orElse(""));
    }

    static LogImage decode(ByteBuffer in) {
        return new LogImage(
                in.getLong(),
                new LogId(Decoder.text(in)),
                LogLayout.decode(in),
                VoteCodec.decode(Decoder.bytes(in), "a vote"),
                Decoder.list(in, from -> new FramePlace(from.getLong(), from.getInt())).stream()
                        .findFirst(),
                Optional.of(Decoder.text(in)).filter(how -> !how.isEmpty()));
    }
}
