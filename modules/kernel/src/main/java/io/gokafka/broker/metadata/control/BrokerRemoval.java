package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.decision.ClusterDecisions;
import io.gokafka.broker.metadata.decision.DiskRoom;
import io.gokafka.broker.metadata.decision.RemovalDecisions;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Removes a broker from the cluster: reassigns its replicas, waits until it is no longer a voter in any Raft group, then unregisters it.
 * Runs on the metadata leader.
 *
 * <p>Threading: thread-safe; each removal runs on its own virtual thread. A removal can be retried after any failure and resumes where it
 * stopped.
 */
public final class BrokerRemoval {
    private static final System.Logger LOG = System.getLogger(BrokerRemoval.class.getName());
    /** Shorter than the clients' 10 s timeout, so that they receive an error that says what the removal is waiting for. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    /** How long a partition may be leaderless during a membership change before it is reported as stuck. */
    private static final Duration LEADERLESS_GRACE = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int NAMED = 5;

    /** Fetches a broker's view of partition leaders and voters. */
    public interface View {
        /** Asks a broker for its view of all topics. */
        Metadata.Result ask(BrokerId broker) throws InterruptedException;
    }

    /** Fetches a broker's disk usage. */
    public interface Disks {
        /** Asks a broker for its disk space and log sizes. */
        DescribeLogs.Result ask(BrokerId broker) throws InterruptedException;
    }

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final Consensus consensus;
    private final View view;
    private final Disks disks;
    private final Supplier<CompletableFuture<Void>> handOver;
    private final CancelledRemovals cancelled = new CancelledRemovals(System::nanoTime);

    /** @param handOver transfers the metadata leadership to another broker */
    public BrokerRemoval(
            BrokerId self,
            ClusterMetadata metadata,
            Consensus consensus,
            View view,
            Disks disks,
            Supplier<CompletableFuture<Void>> handOver) {
        this.handOver = handOver;
        this.disks = disks;
        this.self = self;
        this.metadata = metadata;
        this.consensus = consensus;
        this.view = view;
    }

    /** Removes a broker. The future completes once it is no longer a member. */
    public CompletableFuture<RemoveBroker.Result> remove(BrokerId id) {
        CompletableFuture<RemoveBroker.Result> result = new CompletableFuture<>();
        Thread.ofVirtual().name("remove-" + id).start(() -> {
            try (CancelledRemovals.Attempt attempt = cancelled.begin(id)) {
                removeNow(id, attempt);
                result.complete(new RemoveBroker.Result());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                result.completeExceptionally(
                        new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down"));
            } catch (RuntimeException e) {
                result.completeExceptionally(
                        e instanceof java.util.concurrent.CompletionException
                                        && e.getCause() instanceof RequestException c
                                ? c
                                : e);
            }
        });
        return result;
    }

    /** Cancels a removal in progress. The future completes once the cancellation is committed. */
    public CompletableFuture<RemoveBroker.Result> cancel(BrokerId id) {
        return metadata.change(image -> {
                    List<ClusterRecord> changes = RemovalDecisions.cancel(image, id);
                    cancelled.cancelled(id);
                    return changes;
                })
                .thenApply(done -> new RemoveBroker.Result());
    }

    private static void checkNotLate(BrokerId id, CancelledRemovals.Attempt attempt) {
        if (attempt.isLate()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "broker '" + id
                            + "' was not removed because its removal was just canceled; to remove it anyway, try again"
                            + " in a few seconds");
        }
    }

    private void removeNow(BrokerId id, CancelledRemovals.Attempt attempt) throws InterruptedException {
        handOverIfSelf(id);
        Map<BrokerId, DescribeLogs.Result> usage = usage(id);
        metadata.change(image -> {
                    checkNotLate(id, attempt);
                    return RemovalDecisions.drain(image, id, consensus.reachable(), new DiskRoom(image, usage));
                })
                .join();
        Deadline deadline = Deadline.in(TIMEOUT);
        while (isVoter(id) || !countOn(metadata.image(), id).isEmpty() || isVoterElsewhere(id)) {
            RemovalDecisions.checkNotCancelled(metadata.image(), id);
            if (deadline.passed()) {
                SortedSet<TopicPartition> stuck = stuckOn(id);
                if (!stuck.isEmpty()) {
                    Thread.sleep(LEADERLESS_GRACE);
                    stuck.retainAll(stuckOn(id));
                }
                ErrorCode code =
                        stuck.isEmpty() ? ErrorCode.TIMEOUT : ErrorCode.INVALID_REQUEST; // retrying cannot help
                throw new RequestException(code, stillNeeded(metadata.image(), id, stuck));
            }
            Thread.sleep(PAUSE);
        }
        metadata.change(image -> complete(image, id)).join();
    }

    /** Collects disk usage, and fails if a reachable broker does not respond. A retry has no replicas left to place, so it skips this. */
    private Map<BrokerId, DescribeLogs.Result> usage(BrokerId leaving) throws InterruptedException {
        ClusterImage image = metadata.image();
        Map<BrokerId, DescribeLogs.Result> usage = new HashMap<>();
        if (image.broker(leaving).filter(member -> !member.draining()).isPresent()) {
            for (BrokerId broker : ClusterDecisions.candidates(image, consensus.reachable())) {
                usage.put(broker, disks.ask(broker));
            }
        }
        return usage;
    }

    /** Checks again on the leader's current state, because the image that the wait loop saw may have been stale. */
    private static List<ClusterRecord> complete(ClusterImage image, BrokerId id) {
        List<ClusterRecord> changes = RemovalDecisions.complete(image, id);
        if (!countOn(image, id).isEmpty()) {
            throw new RequestException(ErrorCode.TIMEOUT, stillNeeded(image, id, List.of()));
        }
        return changes;
    }

    /**
     * The leader cannot oversee its own removal, so it transfers leadership and fails with {@code NOT_LEADER} to have the request retried
     * on its successor.
     */
    private void handOverIfSelf(BrokerId id) {
        if (!id.equals(self)) {
            return;
        }
        if (metadata.voters().stream()
                .noneMatch(voter -> !voter.equals(self) && consensus.reachable().contains(voter))) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "cannot remove broker '" + id + "': it is the only broker that is up");
        }
        try {
            handOver.get().join();
        } catch (java.util.concurrent.CompletionException e) {
            if (!(e.getCause() instanceof ConsensusException)) {
                throw e;
            }
        }
        throw new RequestException(
                ErrorCode.NOT_LEADER,
                "broker '" + id + "' is transferring metadata leadership before it is removed; try again");
    }

    private boolean isVoter(BrokerId id) {
        return metadata.replica()
                .status()
                .map(GroupStatus::voters)
                .orElse(List.of())
                .contains(id);
    }

    /**
     * Asks the brokers directly, because a changed or cancelled reassignment may have left this broker as a voter that the metadata does
     * not list.
     */
    private boolean isVoterElsewhere(BrokerId id) throws InterruptedException {
        VoterViews views = new VoterViews();
        for (BrokerRegistered broker : metadata.image().brokers()) {
            if (consensus.reachable().contains(broker.id())) {
                try {
                    views.add(broker.id(), view.ask(broker.id()).topics());
                } catch (RequestException e) {
                    LOG.log(
                            Level.INFO,
                            "Cannot remove broker {0} until {1} reports its voters: {2}",
                            id,
                            broker.id(),
                            e.getMessage());
                    return true;
                }
            }
        }
        return views.mayVote(id);
    }

    /** The partitions that have no leader while this broker is down, according to the brokers that respond. */
    private SortedSet<TopicPartition> stuckOn(BrokerId id) throws InterruptedException {
        SortedSet<TopicPartition> stuck = new TreeSet<>();
        if (consensus.reachable().contains(id)) {
            return stuck; // it votes
        }
        for (BrokerRegistered broker : metadata.image().brokers()) {
            if (!broker.id().equals(id) && consensus.reachable().contains(broker.id())) {
                try {
                    stuck.addAll(stuckOn(id, view.ask(broker.id()).topics()));
                } catch (RequestException e) {
                    LOG.log(Level.DEBUG, "Cannot get the voters from {0}: {1}", broker.id(), e.getMessage());
                }
            }
        }
        return stuck;
    }

    /** The leaderless partitions in which the broker is a voter. Only the other replicas can tell that they have no leader. Pure. */
    static List<TopicPartition> stuckOn(BrokerId id, List<Metadata.Topic> topics) {
        return topics.stream()
                .flatMap(t -> t.partitions().stream()
                        .filter(p -> p.leader().isEmpty() && p.replicas().contains(id))
                        .map(p -> new TopicPartition(t.name(), p.partition())))
                .toList();
    }

    /** The error message that lists the partitions still depending on the broker and says what to do. Pure. */
    static String stillNeeded(ClusterImage image, BrokerId id, Collection<TopicPartition> stuck) {
        List<TopicPartition> moving = countOn(image, id);
        String which = moving.isEmpty() ? "" : " (" + named(moving) + ")";
        return "the replicas of broker '" + id + "' are still being moved to other brokers" + which
                + ": repeat the command until it succeeds, or run 'gokafka brokers remove " + id
                + " --cancel' to keep the broker; a leaderless partition is moved only once it has a leader,"
                + " and all live brokers must respond" + (stuck.isEmpty() ? "" : adviceFor(stuck, id));
    }

    /** Advice for stuck partitions, where retrying alone is unlikely to help. */
    private static String adviceFor(Collection<TopicPartition> stuck, BrokerId id) {
        return ". However, " + named(stuck) + " cannot elect a leader without broker '" + id
                + "': restart it or, if it is lost, elect the best remaining replica with: gokafka topics recover "
                + stuck.iterator().next().topic() + " --accept-loss";
    }

    private static String named(Collection<TopicPartition> partitions) {
        String some = partitions.stream().limit(NAMED).map(Object::toString).collect(Collectors.joining(", "));
        return some + (partitions.size() > NAMED ? ", ..." : "");
    }

    /**
     * The partitions with an unfinished reassignment that started on this broker. They may need it until their leader confirms the new
     * voters. Pure.
     */
    static List<TopicPartition> countOn(ClusterImage image, BrokerId id) {
        List<TopicPartition> needing = new ArrayList<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                if (topic.placements().get(p).from().contains(id)) {
                    needing.add(new TopicPartition(topic.name(), p));
                }
            }
        }
        return needing;
    }
}
