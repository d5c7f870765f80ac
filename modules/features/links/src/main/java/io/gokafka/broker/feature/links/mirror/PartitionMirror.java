package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.topic.TopicConfig;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Mirrors one partition while this broker leads it: chooses what to fetch, plans the responses and queues the steps. After any failure it
 * restarts from the log end offset.
 *
 * <p>Threading: used by the thread of its {@link LinkFetcher}. {@link #status} and {@link #partition} are thread-safe.
 */
final class PartitionMirror implements StepQueue.Listener {
    private static final System.Logger LOG = System.getLogger(PartitionMirror.class.getName());

    private record Attempt(MirrorPlanner planner, StepQueue queue) {}

    private record Asked(long millis, long nanos) {}

    private final TopicLog partition;
    private final MirrorServices services;
    private final Runnable wake;
    private final MirrorState status;
    private final EmptyTail emptyTail = new EmptyTail();
    private @Nullable Attempt attempt;

    /** When the outstanding request was first sent. The reader may return its response in a later call. */
    private @Nullable Asked asked;

    private int resumes;
    private long acceptedBelow;

    /** @param wake runs when memory is freed */
    PartitionMirror(TopicLog partition, MirrorServices services, Runnable wake) {
        this.partition = partition;
        this.services = services;
        this.wake = wake;
        this.status = new MirrorState(services.nanos());
    }

    TopicLog partition() {
        return partition;
    }

    MirrorState status() {
        return status;
    }

    /** What to fetch now; empty while the partition is stopped, backing off, or has enough to write. */
    Optional<SourceReader.Position> wanted(CopySet mirror) {
        obey(mirror);
        if (status.isStopped() || status.isBackingOff()) {
            return Optional.empty();
        }
        if (attempt == null || !attempt.queue().isOpen()) {
            begin();
        }
        if (attempt == null || status.isStopped() || attempt.queue().isFull()) {
            return Optional.empty();
        }
        if (asked == null) {
            asked = new Asked(services.clock().millis(), services.nanos().getAsLong());
        }
        return Optional.of(attempt.planner().position(mirror.sourceTopic().orElse(SourceTopics.NO_ID)));
    }

    /** Whether the partition does not want to fetch now, but soon will. */
    boolean isBusy() {
        return !status.isStopped() && !status.isBackingOff();
    }

    private void obey(CopySet mirror) {
        long accepted = mirror.acceptedGaps().getOrDefault(partition.name().partition(), 0L);
        if (mirror.resumes() != resumes || accepted != acceptedBelow) {
            resumes = mirror.resumes();
            acceptedBelow = accepted;
            if (status.isStopped()) {
                end();
            }
            status.resumed();
        }
    }

    private void begin() {
        end();
        if (partition.replica().lacksProposeAt()) {
            stop(Stops.unsupported());
            return;
        }
        partition.copy().begin().ifPresent(session -> {
            MirrorPlanner.Log log = new MirrorPlanner.Log(
                    session.history(),
                    partition.reader().logStartOffset(),
                    session.firstOffset(),
                    partition.copy().hasOpenTransaction());
            MirrorPlanner planner = new MirrorPlanner(log, services.clock().millis());
            attempt = new Attempt(planner, new StepQueue(session, services.memory(), this));
            planner.storedStop().ifPresent(this::stop);
        });
    }

    /**
     * Processes the response to the last {@linkplain #wanted wanted} position, and returns the size of its batches in bytes.
     *
     * @param hadRoom whether the fetch's byte limit was not used up by other partitions
     * @param pass what the response's records must wait for
     */
    long take(Fetched answer, boolean hadRoom, RecordGate.Pass pass) {
        Attempt current = attempt;
        Asked question = asked;
        asked = null;
        if (current == null || question == null || !current.queue().isOpen()) {
            return 0;
        }
        if (answer instanceof Fetched.Failed(SourceException failure)) {
            status.failed(failure);
            return 0;
        }
        Fetched own = answer instanceof Fetched.Batches read
                ? new Fetched.Batches(FetchMemory.detached(read.batches()), read.start(), read.stableEnd(), read.end())
                : answer;
        MirrorPlanner.Plan plan = current.planner()
                .plan(own, rules(), question.millis(), services.clock().millis());
        plan.stop().ifPresent(this::stop);
        long bytes = 0;
        if (own instanceof Fetched.Batches read) {
            bytes = read.batches().stream().mapToLong(RecordBatch::sizeInBytes).sum();
            if (plan.stop()
                    .filter(why -> why.kind() == MirrorStop.Kind.SOURCE_LOST_RECORDS)
                    .isEmpty()) {
                status.saw(read.start(), read.end(), question.nanos());
            }
            if (plan.steps().isEmpty() && read.end() <= partition.reader().highWatermark()) {
                status.succeeded(0);
            }
            if (hadRoom || !read.batches().isEmpty()) {
                long offset = current.planner().position(SourceTopics.NO_ID).offset();
                emptyTail.observe(read, offset, question.millis()).ifPresent(status::failed);
            }
        }
        current.queue().add(plan.steps(), bytes == 0 ? () -> {} : pass);
        return bytes;
    }

    private MirrorPlanner.Rules rules() {
        TopicConfig config = partition.config();
        return new MirrorPlanner.Rules(
                config.cleanup().compacts()
                        ? OptionalLong.of(config.compaction().tombstoneMillis())
                        : OptionalLong.empty(),
                acceptedBelow);
    }

    private void stop(MirrorStop why) {
        status.stopped(why);
        LOG.log(Level.WARNING, "Stopped copying {0}: {1}", partition.name(), why.message());
    }

    /** Drops whatever has not been proposed yet. The next {@link #wanted} starts from the log end offset. */
    void end() {
        if (attempt != null) {
            attempt.queue().close();
        }
        attempt = null;
        asked = null;
    }

    @Override
    public void committed(long bytes) {
        status.succeeded(bytes);
    }

    /** The steps before a stop may be the ones that failed. The next attempt writes them and reaches the stop again. */
    @Override
    public void failed(Throwable why) {
        status.resumeAfter(why);
    }

    @Override
    public void freed() {
        wake.run();
    }
}
