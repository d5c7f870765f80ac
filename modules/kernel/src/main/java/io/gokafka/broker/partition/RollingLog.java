package io.gokafka.broker.partition;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.LogStart;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.common.storage.ForwardingPartitionLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A log that rolls its active segment when some of its records can be removed in favour of tiered storage, or all of them are deleted or
 * marked for compaction. Storage engines only free closed segments, and with an idle partition or a full disk no further record would
 * arrive to trigger a roll.
 *
 * <p>Threading: the same as the underlying log.
 */
final class RollingLog extends ForwardingPartitionLog {
    private final PartitionLog log;
    private LogConfig config;
    private boolean isRolling;

    RollingLog(PartitionLog log, LogConfig config) {
        super(log);
        this.log = log;
        this.config = config;
    }

    @Override
    public Optional<BegunSync> beginSharedSync() {
        return log.beginSharedSync();
    }

    @Override
    public synchronized void reconfigure(LogConfig newConfig) {
        config = newConfig;
        log.reconfigure(isRolling ? new LogConfig(1, config.segmentAge()) : config);
    }

    private synchronized void setRolling(boolean value) {
        isRolling = value;
        reconfigure(config);
    }

    @Override
    public LogBounds append(long firstIndex, List<ByteBuffer> batches) {
        long index = firstIndex;
        int done = 0;
        for (int i = 0; i < batches.size(); i++) {
            Optional<Predicate<LogSegment>> frees = freedBy(RecordBatch.at(batches.get(i)));
            if (frees.isPresent()) {
                if (i > done) {
                    index = log.append(index, batches.subList(done, i)).lastIndex() + 1;
                }
                index = appendStart(index, batches.get(i), frees.get()).lastIndex() + 1;
                done = i + 1;
            }
        }
        if (done == 0) {
            return log.append(firstIndex, batches);
        }
        return done == batches.size() ? log.bounds() : log.append(index, batches.subList(done, batches.size()));
    }

    private LogBounds appendStart(long index, ByteBuffer batch, Predicate<LogSegment> frees) {
        setRolling(frees.test(log.segments().getLast()));
        try {
            return log.append(index, List.of(batch));
        } finally {
            setRolling(false);
        }
    }

    /** If the batch moves a start offset or the compaction mark, returns a test of whether the active segment is worth rolling. */
    private static Optional<Predicate<LogSegment>> freedBy(RecordBatch batch) {
        if (!batch.isControl() || batch.takesOffsets()) {
            return Optional.empty();
        }
        ControlBatch control = ControlBatch.of(batch);
        if (control.type() == ControlBatch.Type.TIERED
                && TierCodec.change(control.value()) instanceof TierChange.MoveLocalStart move) {
            return Optional.of(active -> move.offset() > active.baseOffset() || move.offset() == active.nextOffset());
        }
        return LogStart.of(batch)
                .map(LogStart::offset)
                .or(() -> CompactionMark.of(batch).map(CompactionMark::upTo))
                .map(end -> active -> end > active.baseOffset() && end == active.nextOffset());
    }
}
