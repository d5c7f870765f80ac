package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.common.storage.VoteCodec;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The logs while a {@link Replay} applies frames to them. For one thread. */
final class ReplayedLogs {
    /** Skipped after frames were lost, so that no number they allocated is reused. More than they could have consumed. */
    private static final long NUMBERS_AFTER_DAMAGE = 1L << Integer.SIZE;

    private final Map<Long, LogImage> logs = new HashMap<>();
    private final Map<LogId, Long> numbers = new HashMap<>();
    private long nextNumber;
    private boolean hasLostFrames;

    ReplayedLogs(Checkpoint checkpoint) {
        nextNumber = checkpoint.nextNumber();
        checkpoint.logs().forEach(this::add);
    }

    List<LogImage> all() {
        return List.copyOf(logs.values());
    }

    long nextNumber() {
        return nextNumber + (hasLostFrames ? NUMBERS_AFTER_DAMAGE : 0);
    }

    /** Applies a frame without entries. */
    void apply(FrameScanner.Whole frame) {
        long log = frame.header().log();
        ByteBuffer body = frame.body();
        switch (frame.header().type()) {
            case CREATED -> add(Decoder.whole(body, "a new log", LogImage::decode));
            case LAYOUT -> {
                LogLayout layout = Decoder.whole(body, "a log layout", LogLayout::decode);
                used(layout.active().number());
                change(log, image -> image.with(layout));
            }
            case VOTE -> change(log, image -> image.with(VoteCodec.decode(body, "a vote for log " + image.id())));
            case SNAPSHOT -> change(log, image -> image.withSnapshot(frame.place(), frame.header()));
            case DELETED -> remove(log);
            case APPENDED, COPIED, END -> {}
        }
    }

    void apply(FrameType type, Run run) {
        used(run.segment());
        if (type == FrameType.APPENDED) {
            change(
                    run.log(),
                    image -> run.firstIndex() == image.layout().lastIndex() + 1
                            ? image.with(image.layout().appended(run))
                            : image.damaged("entry " + run.firstIndex() + " follows entry "
                                    + image.layout().lastIndex()));
        }
    }

    /** Marks a log as damaged, because the frame that it lost may have been a vote or a truncation. */
    void lost(FrameList.Owner frame, String how) {
        hasLostFrames = true;
        frame.created().ifPresent(id -> add(LogImage.created(frame.log(), id, frame.log())));
        change(frame.log(), image -> image.damaged(how));
    }

    /** Replaces any earlier log of the same name, whose deletion frame may have been lost. A known number means a rename. */
    private void add(LogImage log) {
        remove(log.number());
        Long earlier = numbers.put(log.id(), log.number());
        if (earlier != null) {
            logs.remove(earlier);
        }
        logs.put(log.number(), log);
        used(Math.max(log.number(), log.layout().active().number()));
    }

    private void remove(long log) {
        LogImage removed = logs.remove(log);
        if (removed != null) {
            numbers.remove(removed.id());
        }
    }

    /** Ignores unknown logs, because a moved snapshot may follow the deletion of its log. */
    private void change(long log, UnaryOperator<LogImage> change) {
        logs.computeIfPresent(log, (_, image) -> change.apply(image));
    }

    private void used(long number) {
        nextNumber = Math.max(nextNumber, number + 1);
    }
}
