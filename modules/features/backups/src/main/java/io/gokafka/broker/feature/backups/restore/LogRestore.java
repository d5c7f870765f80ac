package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.metadata.BackupRecord;
import io.gokafka.broker.feature.backups.metadata.SkippedOffsets;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.state.CopyNote;
import io.gokafka.broker.partition.write.CopiedBatch;
import io.gokafka.broker.partition.write.CopySession;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.common.request.DescribeRestoredLogs;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One attempt to restore a partition on its leader, resuming at the log end offset. Not thread-safe; single use; blocks.
 *
 * <p>A lost object may have held abort markers, in which case a producer's next commit marker would commit the aborted records. So every
 * transaction that is open before a gap is aborted, either by a marker in the gap or in place of the producer's next marker. A gap is
 * recorded in the metadata before it is skipped, so the next leader finds the same transactions.
 */
final class LogRestore {
    private static final System.Logger LOG = System.getLogger(LogRestore.class.getName());
    private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(1);

    private final ClusterCaller cluster;
    private final Archives archives;
    private final PortableStates states;
    private final RestoreBackup request;
    private final PartitionKey key;
    private final TopicLog partition;
    private final Runnable onProgress;

    /** The producers whose open transactions began before a gap. */
    private final Set<Long> inDoubt = new HashSet<>();

    private volatile Optional<DescribeRestoredLogs.Gap> reported = Optional.empty();

    /** The offset after the last object or gap. */
    private long next;

    private long logStart;

    /** {@code onProgress} runs after each object. */
    LogRestore(BackupContext parts, RestoreBackup request, PartitionKey key, TopicLog partition, Runnable onProgress) {
        this.cluster = parts.cluster();
        this.archives = parts.archives();
        this.states = parts.states();
        this.request = request;
        this.key = key;
        this.partition = partition;
        this.onProgress = onProgress;
    }

    /** The gap that is waiting to be recorded in the metadata. Thread-safe. */
    Optional<DescribeRestoredLogs.Gap> gap() {
        return reported;
    }

    /** Returns once the partition is fully restored. */
    void run(Manifest.Log log) throws InterruptedException {
        if (!partition.copy().isSealed()) {
            try (CopySession session = partition.copy().begin().orElseThrow(LogRestore::notReady)) {
                copy(log, session);
            }
        }
        if (!partition.copy().promote()) {
            throw notReady();
        }
    }

    private void copy(Manifest.Log log, CopySession session) throws InterruptedException {
        if (session.history().isEmpty()) {
            session.note(new CopyNote(CopyNote.Stage.FIRST_PASS, CopyNote.NO_EPOCH, 0, false));
        }
        next = session.firstOffset();
        logStart = log.start();
        findDoubts(session);
        copyEntries(log.objects(), session);
        skipLost(log.end(), session);
        session.skipTo(RestorePlan.nextOffset(cluster.image(), key, log));
        if (log.start() > 0) {
            session.startAt(log.start());
        }
        awaitCommit(session); // the promotion must not follow a failed entry
    }

    private void findDoubts(CopySession session) throws InterruptedException {
        Map<Long, Long> open = session.openTransactions();
        if (!request.skipsMissing() || open.isEmpty()) {
            return;
        }
        states.awaitCurrentMetadata();
        long lastGapEnd = skipped(cluster.image()).stream()
                .filter(range -> range.partition().equals(key) && range.from() < next)
                .mapToLong(SkippedOffsets::end)
                .max()
                .orElse(0);
        open.forEach((producer, firstOffset) -> {
            if (firstOffset < lastGapEnd) {
                inDoubt.add(producer);
            }
        });
    }

    private List<SkippedOffsets> skipped(ClusterImage image) {
        return RestoreDecisions.known(image, request.id())
                .map(BackupRecord.RestoreSet::skipped)
                .orElse(List.of());
    }

    private long firstNeeded() {
        return Math.max(next, logStart);
    }

    private void copyEntries(List<LogObject> entries, CopySession session) throws InterruptedException {
        Archive archive = archives.of(request.store());
        for (LogObject entry : entries) {
            if (entry.end() > firstNeeded() && !copyEntry(archive, entry, session) && !request.skipsMissing()) {
                throw refusal(Optional.of(entry), entry.end());
            }
        }
    }

    /** Returns false for a missing or damaged object. */
    private boolean copyEntry(Archive archive, LogObject entry, CopySession session) throws InterruptedException {
        if (!entry.isList()) {
            return archives.transfer(
                    2L * entry.size(), () -> copyObject(archive, entry, session)); // includes the copies of the batches
        }
        Optional<List<LogObject>> children = archive.findEntries(entry);
        copyEntries(children.orElse(List.of()), session);
        return children.isPresent();
    }

    private boolean copyObject(Archive archive, LogObject object, CopySession session) throws InterruptedException {
        Optional<RecordBatches> batches = archive.findBatches(object);
        if (batches.isEmpty()) {
            return false;
        }
        skipLost(object.from(), session);
        try {
            for (RecordBatch stored : batches.get()) {
                if (stored.baseOffset() >= next) {
                    append(stored, session);
                    next = stored.nextOffset();
                }
            }
        } catch (InvalidBatchException e) {
            LOG.log(Level.WARNING, "Object {0} contains a corrupt batch: {1}", object.key(), e.getMessage());
            return false;
        }
        next = object.end();
        if (request.skipsMissing()) {
            session.skipTo(next); // the next leader must find a gap at the same offset
        }
        awaitCommit(session);
        onProgress.run();
        return true;
    }

    /** The consensus layer may hold a batch for a long time, and a slice would keep the whole object in memory. */
    private void append(RecordBatch stored, CopySession session) {
        RecordBatch own = RecordBatch.at(ByteBuffer.allocate(stored.sizeInBytes())
                .put(stored.buffer().duplicate())
                .flip());
        CopiedBatch.check(own).ifPresent(batch -> {
            session.skipTo(stored.baseOffset());
            if (stored.isControl() && inDoubt.remove(stored.producerId())) {
                session.abort(stored.producerId());
            } else {
                session.append(batch);
            }
        });
    }

    /** Skips the required offsets below {@code end} that no object contained. */
    private void skipLost(long end, CopySession session) throws InterruptedException {
        long from = firstNeeded();
        if (from >= end) {
            return;
        }
        if (!request.skipsMissing()) {
            throw refusal(Optional.empty(), end);
        }
        awaitCommit(session);
        List<Long> open = List.copyOf(session.openTransactions().keySet());
        awaitNoted(new DescribeRestoredLogs.Gap(from, end, open.size()));
        LOG.log(
                Level.WARNING,
                "Restore of {0} is skipping {1} because objects are missing or damaged",
                partition.name(),
                Gaps.offsets(from, end));
        session.skipTo(from);
        inDoubt.addAll(open);
        open.stream().limit(end - from).forEach(producer -> {
            session.abort(producer);
            inDoubt.remove(producer);
        });
        session.skipTo(end);
        next = end;
    }

    private void awaitNoted(DescribeRestoredLogs.Gap gap) throws InterruptedException {
        reported = Optional.of(gap);
        try {
            if (!cluster.kernel()
                    .metadata()
                    .await(image -> Gaps.covers(skipped(image), key, gap), Duration.ofSeconds(5))) {
                throw new RequestException(
                        ErrorCode.UNAVAILABLE, "its lost offsets have not been recorded in the metadata log yet");
            }
        } finally {
            reported = Optional.empty();
        }
    }

    private ObjectStoreException refusal(Optional<LogObject> object, long end) throws InterruptedException {
        return ObjectStoreException.refused(Gaps.refusal(archives.of(request.store()), object, firstNeeded(), end)
                + ", or cancel the restore and rerun it with --skip-missing");
    }

    private void awaitCommit(CopySession session) throws InterruptedException {
        var _ = cluster.await(session.committed().thenApply(_ -> true), COMMIT_TIMEOUT);
    }

    private static RequestException notReady() {
        return new RequestException(ErrorCode.NO_LEADER, "leader change in progress");
    }
}
