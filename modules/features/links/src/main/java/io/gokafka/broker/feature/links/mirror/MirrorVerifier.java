package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range from a mirror partition and from its source, and compares them. One comparison runs at a time, to limit memory use.
 * Thread-safe.
 */
final class MirrorVerifier {
    private static final int READ_BYTES = 4 << 20;
    private static final Duration FETCH_WAIT = Duration.ofMillis(100);

    /** A step ends after this long, provided that it has compared something. */
    private static final Duration STEP = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final MirrorServices services;
    private final Semaphore turn = new Semaphore(1, true);
    private final MemoryBudget memory = MemoryAccount.HEAP.pooled("link-checks", READ_BYTES);

    MirrorVerifier(MirrorServices services) {
        this.services = services;
    }

    /** See {@link MirrorPartitions#verify}. */
    MirrorComparison verify(TopicLog partition, LinkSource link, UUID sourceTopic, long fromOffset)
            throws InterruptedException {
        if (!turn.tryAcquire(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED, "this broker is busy verifying other partitions; try again");
        }
        try (Source source = services.sources().apply(link)) {
            return confirmed(source, partition.name(), () -> {
                try (SourceReader reader = source.logs().openReader(link.clusterId())) {
                    return new Step(partition, reader, sourceTopic, fromOffset).run();
                }
            });
        } catch (SourceException | ConfigException e) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "cannot read " + partition.name() + " from the source: " + e.getMessage());
        } finally {
            turn.release();
        }
    }

    /**
     * A step that fails or finds a difference may have reached a former leader. Requesting the bounds makes the source connection find a
     * broker with current metadata.
     */
    private static MirrorComparison confirmed(
            Source source, TopicPartition partition, Supplier<MirrorComparison> step) {
        try {
            MirrorComparison result = step.get();
            if (result.difference().isEmpty()) {
                return result;
            }
        } catch (SourceException.NoAnswer _) {
            // The second step reports the failure if it persists.
        }
        if (source.logs().bounds(List.of(partition)).get(partition)
                instanceof Outcome.Failed<SourceLogs.Bounds>(SourceException.NoAnswer silence)) {
            throw silence;
        }
        return step.get();
    }

    private final class Step {
        private final TopicLog partition;
        private final SourceReader reader;
        private final UUID sourceTopic;
        private final BatchComparison comparison;

        /** Read before querying the source, so the source has had every offset below it. */
        private final long end;

        private long offset;
        private @Nullable LoadedBatches loaded;

        Step(TopicLog partition, SourceReader reader, UUID sourceTopic, long fromOffset) {
            this.partition = partition;
            this.reader = reader;
            this.sourceTopic = sourceTopic;
            this.comparison =
                    new BatchComparison(partition.config().cleanup().compacts(), partition.copy()::compactedTo);
            this.end = partition.copy().copiedEnd();
            this.offset = Math.max(fromOffset, partition.reader().logStartOffset());
        }

        MirrorComparison run() {
            long began = services.nanos().getAsLong();
            long first = offset;
            while (offset < end && !comparison.hasDifference()) {
                long passed = services.nanos().getAsLong() - began;
                if (offset > first && passed > STEP.toNanos()) {
                    break;
                }
                if (passed > TIMEOUT.toNanos()) {
                    throw new SourceException.NoAnswer("no records received for offset " + offset);
                }
                SourceReader.Position position = new SourceReader.Position(sourceTopic, offset, SourceLogs.NO_EPOCH);
                Fetched answer = reader.fetch(Map.of(partition.name(), position), READ_BYTES, FETCH_WAIT)
                        .get(partition.name());
                if (answer != null) {
                    take(answer);
                }
            }
            return comparison.result(Math.min(offset, end), offset >= end);
        }

        private void take(Fetched answer) {
            switch (answer) {
                case Fetched.Batches read -> compare(read);
                case Fetched.BeforeStart(long start) -> offset = Math.max(offset, start);
                case Fetched.Diverged(long sourceEnd) -> endsEarlier(sourceEnd);
                case Fetched.Recreated _ -> comparison.differ("the source topic was deleted and re-created");
                case Fetched.Unreadable(long at, String why) ->
                    comparison.differ("the source's batch at offset " + at + " cannot be read: " + why);
                case Fetched.Failed(SourceException.Refused refusal) ->
                    comparison.differ("not compared: " + refusal.getMessage());
                case Fetched.Failed(SourceException failure) -> throw failure;
            }
        }

        private void endsEarlier(long sourceEnd) {
            comparison.differ("the source ends at offset " + sourceEnd + ", but the mirror topic ends at " + end);
        }

        private void compare(Fetched.Batches read) {
            if (read.batches().isEmpty()) {
                if (read.end() <= offset) {
                    endsEarlier(read.end());
                }
                return;
            }
            long to = Math.min(end, read.batches().getLast().nextOffset());
            Iterator<RecordBatch> theirs = read.batches().stream()
                    .filter(batch -> batch.baseOffset() < to)
                    .iterator();
            try {
                comparison.compare(batchesHere(offset, to), theirs, offset);
                offset = Math.max(offset, to);
            } catch (RequestException e) {
                long start = partition.reader().logStartOffset();
                if (e.code() != ErrorCode.OFFSET_OUT_OF_RANGE || start <= offset) {
                    throw e;
                }
                offset = start; // the records were deleted meanwhile
            } finally {
                releasePiece();
            }
        }

        /** Reads in chunks, because the source may have compacted away much of what the mirror still has. */
        private Iterator<RecordBatch> batchesHere(long from, long to) {
            return Stream.iterate(
                            readHere(from, to),
                            piece -> !piece.isEmpty(),
                            piece -> readHere(piece.getLast().nextOffset(), to))
                    .flatMap(List::stream)
                    .iterator();
        }

        private void releasePiece() {
            if (loaded != null) {
                loaded.close();
                loaded = null;
            }
        }

        private List<RecordBatch> readHere(long from, long to) {
            List<RecordBatch> piece = new ArrayList<>();
            if (from < to) {
                releasePiece();
                try (StoredBatches stored = partition.reader().awaitAndFind(from, READ_BYTES, Isolation.READ_DELAYED)) {
                    loaded = stored.load(memory);
                    loaded.batches().forEach(piece::add);
                }
            }
            piece.removeIf(batch -> batch.baseOffset() >= to);
            return piece;
        }
    }
}
