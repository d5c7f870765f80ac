package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the {@link ReplicaReports} up to date. It checks the followers of changed partitions that this broker leads, as well as leaderless
 * partitions. It long-polls the other brokers for their reports, so a healthy cluster costs one request per broker every ten seconds.
 *
 * <p>Threading: one worker checks followers and members, and each remote broker is polled by a dedicated worker.
 */
public final class ReplicaWatch implements AutoCloseable {
    /** How long a response is held back while there is nothing new. */
    public static final Duration HELD = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(ReplicaWatch.class.getName());
    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final Duration ANSWERED_WITHIN = HELD.plusSeconds(5);

    /** The pause between two polls. Changes during the pause are reported together. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Sends requests to other brokers. */
    public interface Peer {
        /** Sends a request to one broker and waits for the response. */
        DescribeReplicas.Result ask(BrokerId broker, DescribeReplicas question, Duration timeout)
                throws InterruptedException;
    }

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final HostedPartitions hosted;
    private final Consensus consensus;
    private final Peer peer;
    private final ReplicaReports reports;
    private final FollowerWatch followers = new FollowerWatch();

    /** Checked in every pass, because the metadata may not record this broker as leader until after it has stepped down. */
    private final Set<PartitionKey> withoutLeader = new HashSet<>();

    private final Map<BrokerId, Worker> asking = new HashMap<>();
    private final AtomicBoolean looksAtAll = new AtomicBoolean();
    private final Worker worker;
    private ClusterImage lastImage = ClusterImage.EMPTY;

    /** Starts the worker. */
    public ReplicaWatch(
            BrokerId self, ClusterMetadata metadata, HostedPartitions hosted, Consensus consensus, Peer peer) {
        this.self = self;
        this.metadata = metadata;
        this.hosted = hosted;
        this.consensus = consensus;
        this.peer = peer;
        this.reports = hosted.reports();
        this.worker = Worker.start("replica-watch", LOOK, this::pass);
        consensus.onReachableChange(brokers -> looksAtAll.set(true)); // a returning broker may have lost its logs
        metadata.onChange(_ -> worker.wake()); // other brokers must learn of a new, empty replica immediately
    }

    private void pass() {
        ClusterImage image = metadata.image(); // read before the roles, so that its terms have already started
        followMembers(image);
        Set<PartitionKey> changed = hosted.changedPartitions().take();
        if (looksAtAll.getAndSet(false)) {
            changed.addAll(hosted.keys());
        }
        changed.addAll(followers.unsettled());
        changed.addAll(withoutLeader);
        changed.addAll(NewReplicas.reassigned(lastImage, image));
        lastImage = image;
        long now = System.nanoTime();
        changed.forEach(key -> look(key, image, now));
    }

    private void look(PartitionKey key, ClusterImage image, long now) {
        Optional<Replica> replica = hosted.find(key).map(HostedPartition::replica);
        Optional<GroupStatus> status = replica.flatMap(Replica::status);
        Optional<NewReplicas> added = status.flatMap(group -> NewReplicas.of(key, group, image));
        Set<BrokerId> behind = new HashSet<>(followers.look(key, status, now));
        added.map(NewReplicas::unfilled).ifPresent(behind::addAll);
        reports.areBehind(key, behind);
        reports.moved(key, added.flatMap(NewReplicas::votersOfMove));
        if (replica.isPresent() && status.flatMap(s -> s.role().leader()).isEmpty()) {
            withoutLeader.add(key);
            reports.ended(key, status.flatMap(_ -> lastTermLed(image, key)));
        } else if (withoutLeader.remove(key)) {
            reports.ended(key, Optional.empty());
        }
    }

    /** The term in which the metadata lists this broker as leader. Brokers without a replica rely on that entry. */
    private Optional<Long> lastTermLed(ClusterImage image, PartitionKey key) {
        return Optional.ofNullable(image.leaders().get(key))
                .filter(leader -> leader.broker().equals(self))
                .map(ClusterImage.Leader::term);
    }

    private void followMembers(ClusterImage image) {
        Set<BrokerId> members = new HashSet<>();
        image.brokers().stream()
                .map(BrokerRegistered::id)
                .filter(id -> !id.equals(self))
                .forEach(members::add);
        asking.entrySet().removeIf(asked -> {
            boolean isGone = !members.contains(asked.getKey());
            if (isGone) {
                asked.getValue().close();
                reports.isSilent(asked.getKey());
            }
            return isGone;
        });
        members.forEach(member -> asking.computeIfAbsent(
                member, id -> Worker.start("replica-reports-" + id, PAUSE, new Question(id)::ask)));
    }

    /** Polls one broker for its report. Confined to the worker for that broker. */
    private final class Question {
        private final BrokerId broker;
        private long known;

        Question(BrokerId broker) {
            this.broker = broker;
        }

        void ask() throws InterruptedException {
            if (!consensus.reachable().contains(broker)) {
                return;
            }
            try {
                ReplicaReport report =
                        ReplicaReport.of(peer.ask(broker, new DescribeReplicas(known, HELD), ANSWERED_WITHIN));
                known = report.version();
                reports.told(broker, report);
            } catch (RequestException e) {
                LOG.log(Level.DEBUG, "Cannot get replica status from {0}: {1}", broker, e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        reports.close();
        worker.close();
        asking.values().forEach(Worker::close);
    }
}
