package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.VoteCodec;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Writes each change to a log as a frame and publishes it in memory. A change is durable only after {@link #sync}. Thread-safe. */
final class LogWriter {
    private final SharedLog shared;
    private final Logs logs;
    private final RecentChunks recent;
    private final Checkpoints checkpoints;

    /** Incremented by each change that may leave dead bytes, so that background work can tell when to look for them. */
    private final AtomicLong releases = new AtomicLong();

    LogWriter(SharedLog shared, Logs logs, RecentChunks recent, Checkpoints checkpoints) {
        this.shared = shared;
        this.logs = logs;
        this.recent = recent;
        this.checkpoints = checkpoints;
    }

    long newNumber() {
        return logs.newNumber();
    }

    long releases() {
        return releases.get();
    }

    /** Like the other write methods that return a place, returns the one to pass to {@link #sync}. */
    long create(LogId id) {
        LogImage image = LogImage.created(newNumber(), id, newNumber());
        return append(Frame.created(image), _ -> logs.add(image));
    }

    long rename(StoredLog log, LogId to) {
        return release(Frame.created(log.image().named(to)), _ -> logs.rename(log, to));
    }

    long delete(LogImage log) {
        return release(Frame.of(FrameType.DELETED, log.number(), new byte[0]), _ -> logs.remove(log.id()));
    }

    void append(StoredLog log, Run run) {
        LogLayout longer = log.image().layout().appended(run);
        var _ = append(Frame.of(FrameType.APPENDED, run), place -> {
            recent.add(place, run);
            log.publish(longer, place, false);
        });
    }

    /** Writes entries of a {@link Draft}, which is not yet part of its log. */
    void appendDraft(Run run) {
        var _ = release(Frame.of(FrameType.COPIED, run), place -> recent.add(place, run));
    }

    /** @param truncates whether the change removes entries from the end of the log */
    long change(StoredLog log, LogLayout layout, boolean truncates) {
        Frame frame = Frame.of(FrameType.LAYOUT, log.image().number(), Encoder.bytesOf(layout::encode));
        return release(frame, place -> log.publish(layout, place, truncates));
    }

    long vote(StoredLog log, Vote vote) {
        Frame frame = Frame.of(FrameType.VOTE, log.image().number(), VoteCodec.encode(vote));
        return append(frame, _ -> log.publish(image -> image.with(vote)));
    }

    long snapshot(StoredLog log, byte[] encoded) {
        Frame frame = Frame.of(FrameType.SNAPSHOT, log.image().number(), encoded);
        // Snapshots are frequent, and the few bytes that they free can wait for the next scan.
        return append(frame, place -> log.publish(image -> image.withSnapshot(place, frame.header(0))));
    }

    /** Completes the active file, so that its space can be freed. */
    void roll() {
        shared.roll();
        checkpoints.keepUp();
    }

    void sync(long place) {
        shared.sync(place);
    }

    private long release(Frame frame, LongConsumer apply) {
        long end = append(frame, apply);
        releases.incrementAndGet();
        return end;
    }

    private long append(Frame frame, LongConsumer apply) {
        long end = shared.append(frame, apply);
        checkpoints.keepUp();
        return end;
    }
}
