package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.security.login.Users;
import io.gokafka.common.time.Deadline;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives admin changes read-your-writes consistency across the cluster. After committing a change, a handler waits here until this broker
 * and every other healthy broker has applied it, so the client's next request can go to any of them. {@link PeerWaits} decides which
 * brokers are healthy.
 *
 * <p>Threading: thread-safe; calls block. One round runs at a time, and callers that arrive during it share the next one.
 */
public final class MetadataBarrier {
    /** How long a broker may take to apply what is committed, and a new leader to be reported. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(2);

    /**
     * What a broker has to reach.
     *
     * @param offset the end of the committed metadata
     * @param topics new or grown topics, whose partitions must all have a leader
     */
    record Goal(long offset, Set<UUID> topics) {}

    /** Responds with whether the goal was reached in time. */
    static final PeerRequest<Goal, Boolean> AWAIT = new PeerRequest<>(
            "metadata.await",
            new PeerRequest.Codec<>(MetadataBarrier::write, MetadataBarrier::read),
            new PeerRequest.Codec<>((isReached, out) -> out.writeBoolean(isReached), DataInput::readBoolean));

    private static final class Round {
        final Set<UUID> topics = new HashSet<>();
        boolean isDone;

        @Nullable RequestException failure;
    }

    private final ClusterDirectory directory;
    private final ClusterMetadata metadata;
    private final MetadataLeader leader;
    private final Peers peers;
    private final Users users;
    private final PeerWaits others;
    /** Held while a round runs, and guards the outcomes of rounds. */
    private final ReentrantLock running = new ReentrantLock();
    /** The next round, which has not started yet. Guarded by this. */
    private Round next = new Round();

    MetadataBarrier(ClusterDirectory directory, MetadataLeader leader, Peers peers, Users users, RequestRouter router) {
        this.directory = directory;
        this.metadata = directory.metadata();
        this.leader = leader;
        this.peers = peers;
        this.users = users;
        this.others = new PeerWaits(
                broker -> router.acceptsRequests() && directory.alive().contains(broker),
                broker -> directory.health().suspects().containsKey(broker),
                System::nanoTime);
        router.addBlocking(AWAIT, (goal, _) -> reach(goal));
    }

    /** Whether a call is another broker's request to wait for the metadata. */
    public static boolean isAwait(InternalCall call) {
        return call.name().equals(AWAIT.name());
    }

    /** Makes a change as {@link MetadataLeader#apply} does, and then {@linkplain #await waits} for it. */
    public <R extends Response> R change(Request<R> request, Supplier<CompletableFuture<R>> here, RequestContext client)
            throws InterruptedException {
        R result = leader.apply(request, here, client);
        await(client);
        return result;
    }

    /**
     * Returns once every healthy broker has applied all changes committed before the call. Returns immediately for a forwarded request,
     * because the forwarding broker does the waiting.
     *
     * @throws RequestException {@code INDETERMINATE} if this broker itself cannot catch up
     */
    public void await(RequestContext client) throws InterruptedException {
        await(client, Set.of());
    }

    /** Waits for the committed changes, and also until the healthy brokers know the leaders of the given topics. */
    void await(RequestContext client, Set<UUID> topics) throws InterruptedException {
        if (leader.isBroker(client)) {
            return;
        }
        Round round = join(topics);
        running.lockInterruptibly();
        try {
            if (!round.isDone) {
                run(round);
            }
            if (round.failure != null) {
                throw round.failure;
            }
        } finally {
            running.unlock();
        }
    }

    /** Waits until the brokers know who has won an election. Elections need no metadata majority, and without one only the replicas know. */
    void awaitLeader(RequestContext client, PartitionKey key, BrokerId winner) throws InterruptedException {
        Predicate<ClusterImage> isReported = image -> metadata.leader().isEmpty()
                || Optional.ofNullable(image.leaders().get(key))
                        .filter(reported -> reported.broker().equals(winner))
                        .isPresent();
        if (metadata.await(isReported, TIMEOUT) && metadata.leader().isPresent()) {
            await(client);
        }
    }

    /** For a change whose safety depends on all running brokers: waits for slow ones too, and returns those that have not confirmed it. */
    public Set<BrokerId> confirm() throws InterruptedException {
        Goal goal = catchUp(Set.of());
        return others.awaitAll(otherMembers(), (broker, timeout) -> ask(broker, goal, timeout), TIMEOUT);
    }

    private synchronized Round join(Set<UUID> topics) {
        next.topics.addAll(topics);
        return next;
    }

    private void run(Round round) throws InterruptedException {
        synchronized (this) {
            next = round.equals(next) ? new Round() : next; // an interrupted round is run again by its next caller
        }
        try {
            Goal goal = catchUp(round.topics);
            others.awaitHealthy(
                    otherMembers(),
                    (broker, timeout) -> ask(broker, goal, timeout),
                    (broker, timeout) -> ask(broker, new Goal(committedHere(), Set.of()), timeout));
        } catch (RequestException e) {
            round.failure = e;
        }
        round.isDone = true;
    }

    /**
     * Returns once this broker has applied all changes committed before the call.
     *
     * @throws RequestException {@code INDETERMINATE} if it cannot catch up in time
     */
    public void catchUp() throws InterruptedException {
        var _ = catchUp(Set.of());
    }

    /** Brings this broker up to date, and returns the goal for the others. */
    private Goal catchUp(Set<UUID> topics) throws InterruptedException {
        long offset;
        try {
            offset = new MetadataLogEnds(metadata, leader).committed(TIMEOUT);
        } catch (RequestException e) {
            throw notApplied(e.getMessage());
        }
        if (!reach(new Goal(offset, Set.of()))) {
            throw notApplied("it has not caught up with the metadata log; see 'gokafka status'");
        }
        return new Goal(offset, topics);
    }

    private RequestException notApplied(@Nullable String why) {
        return new RequestException(
                ErrorCode.INDETERMINATE,
                "the change was saved, but broker '" + directory.self() + "' cannot confirm that it has taken effect: "
                        + why);
    }

    /** Waits until this broker's image, partitions and sessions reflect a goal. */
    private boolean reach(Goal goal) throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        long index = Long.MAX_VALUE;
        while (!deadline.passed()) {
            index = Math.min(index, committedIndex(goal.offset()));
            if (directory.hosted().placedIndex() >= index
                    && goal.topics().stream()
                            .flatMap(id -> metadata.image().topic(id).stream())
                            .allMatch(directory::isLed)) {
                users.reviewSessions();
                return true;
            }
            Thread.sleep(POLL);
        }
        return false;
    }

    /** The commit index, once this broker knows that the metadata is committed up to an offset. */
    private long committedIndex(long offset) {
        return metadata.replica()
                .status()
                .filter(status -> status.highWatermark() >= offset)
                .map(GroupStatus::commitIndex)
                .orElse(Long.MAX_VALUE);
    }

    private long committedHere() {
        return metadata.replica().status().map(GroupStatus::highWatermark).orElse(0L);
    }

    private List<BrokerId> otherMembers() {
        return metadata.image().brokers().stream()
                .map(BrokerRegistered::id)
                .filter(broker -> !broker.equals(directory.self()))
                .toList();
    }

    private boolean ask(BrokerId broker, Goal goal, Duration timeout) throws InterruptedException {
        return AWAIT.ask(goal, call -> peers.askWhile(() -> directory.alive().contains(broker), broker, call, timeout));
    }

    private static void write(Goal goal, DataOutput out) throws IOException {
        out.writeLong(goal.offset());
        out.writeInt(goal.topics().size());
        for (UUID topic : goal.topics()) {
            out.writeLong(topic.getMostSignificantBits());
            out.writeLong(topic.getLeastSignificantBits());
        }
    }

    private static Goal read(DataInput in) throws IOException {
        Goal goal = new Goal(in.readLong(), new HashSet<>());
        for (int left = in.readInt(); left > 0; left--) {
            goal.topics().add(new UUID(in.readLong(), in.readLong()));
        }
        return goal;
    }
}
