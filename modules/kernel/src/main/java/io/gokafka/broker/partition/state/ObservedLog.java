package io.gokafka.broker.partition.state;

import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.ForwardingPartitionLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A log that reports appends and truncations to an observer. This keeps derived state, such as producer sequence numbers, in step with the
 * log on every replica without reading entries back.
 *
 * <p>Threading: the same as the underlying log. The observer is called after each change, on the thread that made it.
 */
public final class ObservedLog extends ForwardingPartitionLog {
    interface Observer {
        /** Entries were appended; the buffers are as on disk. */
        void onAppend(LogBounds after, List<ByteBuffer> batches);

        /** The log was truncated or reset: state that was derived from the removed entries is invalid. */
        void onRewrite();
    }

    private final PartitionLog log;
    private final Observer observer;

    public ObservedLog(PartitionLog log, Observer observer) {
        super(log);
        this.log = log;
        this.observer = observer;
    }

    @Override
    public Optional<BegunSync> beginSharedSync() {
        return log.beginSharedSync();
    }

    @Override
    public LogBounds append(long firstIndex, List<ByteBuffer> batches) {
        LogBounds after = super.append(firstIndex, batches);
        observer.onAppend(after, batches);
        return after;
    }

    @Override
    public void truncateSuffix(long fromIndex) {
        boolean removes = fromIndex <= bounds().lastIndex();
        super.truncateSuffix(fromIndex);
        if (removes) {
            observer.onRewrite();
        }
    }

    @Override
    public void reset(long firstIndex, long startOffset, long previousTerm) {
        super.reset(firstIndex, startOffset, previousTerm);
        observer.onRewrite();
    }
}
