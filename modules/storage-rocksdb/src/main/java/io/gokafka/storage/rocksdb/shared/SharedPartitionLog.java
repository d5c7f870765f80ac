package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.EntryFilter;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.TermStart;
import io.gokafka.api.storage.support.RollRule;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** One replica's log in the shared log. Hands each call to the part that does the work. */
final class SharedPartitionLog implements PartitionLog {
    private final OpenLog log;
    private final RollRule rule;
    private final LogReader reader;
    private final LogAppender appender;
    private final LogTrimmer trimmer;
    private final LogRewriter rewriter;

    SharedPartitionLog(OpenLog log, LogReader reader, RollRule rule, LogFolder folder) {
        this.log = log;
        this.rule = rule;
        this.reader = reader;
        this.appender = new LogAppender(log, rule);
        this.trimmer = new LogTrimmer(log, reader);
        this.rewriter = new LogRewriter(log, reader, folder);
        log.stored().expectDrops(() -> 0);
    }

    private LogLayout layout() {
        return log.stored().image().layout();
    }

    @Override
    public LogBounds bounds() {
        return log.stored().view().bounds();
    }

    @Override
    public LogBounds append(long firstIndex, List<ByteBuffer> batches) {
        return appender.append(firstIndex, batches);
    }

    @Override
    public long sync() {
        return log.sync();
    }

    @Override
    public Optional<BegunSync> beginSharedSync() {
        StoredLog.View view = log.workingView();
        return Optional.of(() -> log.sync(view));
    }

    @Override
    public LogSlice read(long offset, long limitOffset, int maxBytes) {
        return reader.read(offset, limitOffset, maxBytes);
    }

    @Override
    public LogSlice readEntries(long fromIndex, long toIndex, int maxBytes) {
        return reader.readEntries(fromIndex, toIndex, maxBytes);
    }

    @Override
    public Optional<EntryPosition> entryAtIndex(long index) {
        return reader.entryAtIndex(index);
    }

    @Override
    public Optional<EntryPosition> entryAtOffset(long offset) {
        return reader.entryAtOffset(offset);
    }

    @Override
    public Optional<EntryPosition> entryAtTime(long timestamp) {
        return reader.entryAtTime(timestamp);
    }

    @Override
    public long termAt(long index) {
        LogLayout layout = layout();
        return index < layout.firstIndex() - 1 || index > layout.lastIndex()
                ? -1
                : layout.terms().termAt(index);
    }

    @Override
    public List<TermStart> terms() {
        return layout().terms().starts();
    }

    @Override
    public long sizeInBytes() {
        return layout().sizeInBytes();
    }

    @Override
    public List<LogSegment> segments() {
        return layout().segments();
    }

    @Override
    public void reconfigure(LogConfig config) {
        rule.reconfigure(config);
    }

    @Override
    public void truncateSuffix(long fromIndex) {
        trimmer.truncateSuffix(fromIndex);
    }

    @Override
    public void dropPrefix(long firstIndex) {
        trimmer.dropPrefix(firstIndex);
    }

    @Override
    public void expectDrops(LongSupplier expiringBelow) {
        log.stored().expectDrops(expiringBelow);
    }

    @Override
    public void reset(long firstIndex, long startOffset, long previousTerm) {
        trimmer.reset(firstIndex, startOffset, previousTerm);
    }

    @Override
    public boolean rewrite(long fromIndex, long toIndex, EntryFilter filter) {
        return rewriter.rewrite(fromIndex, toIndex, filter);
    }

    @Override
    public long compactedIndex() {
        return layout().compactedIndex();
    }

    @Override
    public void noteCompacted(long index) {
        rewriter.noteCompacted(index);
    }
}
