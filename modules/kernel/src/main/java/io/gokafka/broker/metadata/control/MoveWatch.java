package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.decision.ReassignmentDecisions;
import io.gokafka.broker.thread.Activity;
import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;

/**
 * Marks reassignments as complete, by polling the partition leaders for their voters. Active only on the metadata leader, and idle while
 * there are no reassignments.
 *
 * <p>Threading: a single worker runs one pass at a time.
 */
public final class MoveWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MoveWatch.class.getName());
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Fetches a broker's view of the partitions that it leads. */
    public interface View {
        /** Asks a broker for its view of some topics. */
        Metadata.Result ask(BrokerId broker, List<UUID> topics) throws InterruptedException;
    }

    /** Asks a partition's leader to confirm its leadership. */
    public interface Confirmation {

        /** Throws {@link RequestException} unless the broker leads in the term, and the voters of the term are committed. */
        void confirmLeads(BrokerId broker, TopicPartition partition, long term) throws InterruptedException;
    }

    private final ClusterMetadata metadata;
    private final View view;
    private final Confirmation confirmation;
    private final Activity activity = new Activity(System::nanoTime);
    private final Worker worker;
    /** The last image that had no reassignment with a known leader. Passes are skipped until the image changes. */
    private ClusterImage still = ClusterImage.EMPTY;

    /** Starts the worker. */
    public MoveWatch(ClusterMetadata metadata, View view, Confirmation confirmation) {
        this.metadata = metadata;
        this.view = view;
        this.confirmation = confirmation;
        this.worker = Worker.whileActive("moves", INTERVAL, activity, this::pass);
        metadata.onChange(_ -> activity.note());
        worker.begin();
    }

    @SuppressWarnings("ReferenceEquality") // images never change: another one is another object
    private void pass() throws InterruptedException {
        ClusterImage image = metadata.image();
        if (image == still || !metadata.isLeader()) {
            return;
        }
        Map<BrokerId, Set<UUID>> topics = moving(image);
        if (topics.isEmpty()) {
            still = image;
            return;
        }
        activity.note();
        Map<PartitionKey, List<BrokerId>> voters = new HashMap<>();
        for (Map.Entry<BrokerId, Set<UUID>> asked : topics.entrySet()) {
            voters.putAll(votersAt(image, asked.getKey(), List.copyOf(asked.getValue())));
        }
        if (ReassignmentDecisions.completed(metadata.image(), voters).isEmpty()) {
            return;
        }
        try {
            // Recompute from the state at decision time, which may be newer than this image.
            metadata.change(now -> ReassignmentDecisions.completed(now, voters)).get();
        } catch (ExecutionException e) {
            LOG.log(Level.DEBUG, "Cannot record completed reassignments yet", e.getCause());
        }
    }

    /** The topics with partitions being reassigned, grouped by the leaders of those partitions. Pure. */
    public static Map<BrokerId, Set<UUID>> moving(ClusterImage image) {
        Map<BrokerId, Set<UUID>> topics = new HashMap<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                ClusterImage.Leader leader = topic.placements().get(p).isMoving()
                        ? image.leaders().get(new PartitionKey(topic.id(), p))
                        : null;
                if (leader != null) {
                    topics.computeIfAbsent(leader.broker(), b -> new HashSet<>())
                            .add(topic.id());
                }
            }
        }
        return topics;
    }

    /** The voters of each partition that this broker leads, if they are committed and match the target of its reassignment. */
    private Map<PartitionKey, List<BrokerId>> votersAt(ClusterImage image, BrokerId broker, List<UUID> topics)
            throws InterruptedException {
        Map<PartitionKey, List<BrokerId>> voters = new HashMap<>();
        try {
            for (Metadata.Topic topic : view.ask(broker, topics).topics()) {
                for (Metadata.Partition partition : topic.partitions()) {
                    Map<PartitionKey, List<BrokerId>> told =
                            Map.of(new PartitionKey(topic.id(), partition.partition()), partition.replicas());
                    if (partition.leader().filter(broker::equals).isPresent()
                            && !ReassignmentDecisions.completed(image, told).isEmpty()
                            && isConfirmed(broker, topic.name(), partition)) {
                        voters.putAll(told);
                    }
                }
            }
        } catch (RequestException e) {
            LOG.log(Level.DEBUG, "Cannot get the voters from {0}: {1}", broker, e.getMessage());
        }
        return voters;
    }

    /**
     * A leader reports new voters before they are committed. Until they are, the partition may still need a replica that the reassignment
     * removes.
     */
    private boolean isConfirmed(BrokerId broker, String topic, Metadata.Partition partition)
            throws InterruptedException {
        try {
            confirmation.confirmLeads(broker, new TopicPartition(topic, partition.partition()), partition.term());
            return true;
        } catch (RequestException e) {
            if (e.code() == ErrorCode.TIMEOUT) {
                throw e; // the broker's other partitions would each take as long
            }
            return false;
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
