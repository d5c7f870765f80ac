package io.gokafka.broker.metadata.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRemoved;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasMoved;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The metadata changes that start, cancel and complete the removal of a broker. Pure. */
public final class RemovalDecisions {
    private RemovalDecisions() {}

    /** Marks the broker as draining and reassigns its replicas to other brokers. */
    public static List<ClusterRecord> drain(ClusterImage image, BrokerId id, Set<BrokerId> reachable, DiskRoom room) {
        BrokerRegistered broker = image.requireBroker(id);
        if (image.brokers().size() == 1) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "cannot remove broker '" + id + "': it is the only member of the cluster");
        }
        List<BrokerId> candidates = ClusterDecisions.candidates(image, reachable).stream()
                .filter(b -> !b.equals(id))
                .toList();
        ReplicaPlacement placement = new ReplicaPlacement(image, candidates);
        List<ClusterRecord> changes = new ArrayList<>();
        changes.add(marked(broker, true));
        for (ClusterImage.Topic topic : image.topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                List<BrokerId> present = topic.replicas(p);
                if (present.contains(id)) {
                    changes.add(replace(topic, p, present, id, placement.of(topic), reachable, room));
                }
            }
        }
        return changes;
    }

    private static ReplicasMoved replace(
            ClusterImage.Topic topic,
            int partition,
            List<BrokerId> present,
            BrokerId leaving,
            ReplicaPlacement placement,
            Set<BrokerId> reachable,
            DiskRoom room) {
        boolean onlyThere = present.size() == 1;
        TopicPartition name = new TopicPartition(topic.name(), partition);
        List<BrokerId> replicas =
                placement.preferring(broker -> room.fits(name, broker)).without(present, leaving, present.size());
        replicas.stream().filter(broker -> !present.contains(broker)).forEach(broker -> takeRoom(room, name, broker));
        if (replicas.isEmpty() || (onlyThere && !reachable.contains(leaving))) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "broker '" + leaving + "' has the only copy of partition " + topic.name() + "-" + partition
                            + (reachable.contains(leaving) ? " and no other broker can host it" : " and is down")
                            + "; nothing was changed"
                            + (reachable.contains(leaving)
                                    ? ""
                                    : ". If its disk is lost, save the topic's other partitions with 'gokafka consume "
                                            + topic.name() + " --partition N --output json', then delete the topic"));
        }
        Placement now = topic.placements().get(partition);
        // List the departing broker in `from` until the group no longer needs it. Cancelling the reassignment does not
        // move the partition back to a draining broker.
        List<BrokerId> from = now.isMoving()
                ? Stream.concat(now.from().stream(), Stream.of(leaving))
                        .distinct()
                        .toList()
                : present;
        return new ReplicasMoved(topic.id(), partition, replicas, now.factor(), from);
    }

    private static void takeRoom(DiskRoom room, TopicPartition partition, BrokerId broker) {
        if (!room.fits(partition, broker)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "no broker has room for " + partition + " (" + room.sizeOf(partition) + " bytes): the disk of '"
                            + broker
                            + "' would be more than 90% full. Add a broker or disk space, or reduce retention; nothing was changed");
        }
        room.take(partition, broker);
    }

    /**
     * Cancels a removal: clears the draining flag and reverts the reassignments still moving off the broker. If a completed one left a
     * partition short of replicas, the {@code Controller} adds them, as it does when a broker joins.
     */
    public static List<ClusterRecord> cancel(ClusterImage image, BrokerId id) {
        BrokerRegistered broker = image.requireBroker(id);
        if (!broker.draining()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "broker '" + id + "' is not being removed; nothing was changed");
        }
        List<ClusterRecord> changes = new ArrayList<>();
        changes.add(marked(broker, false));
        for (ClusterImage.Topic topic : image.topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                Placement now = topic.placements().get(p);
                if (now.from().contains(id)) {
                    changes.add(new ReplicasMoved(topic.id(), p, back(image, now, id), now.factor(), List.of()));
                }
            }
        }
        return changes;
    }

    /**
     * The replicas to revert to: the previous ones, with new ones replacing any other departing broker so that the partition is not left
     * short. If the broker was only the target of an earlier reassignment, it comes after the previous replicas.
     */
    private static List<BrokerId> back(ClusterImage image, Placement now, BrokerId staying) {
        return Stream.concat(now.from().stream(), now.replicas().stream())
                .distinct()
                .filter(b -> b.equals(staying)
                        || image.broker(b).filter(m -> !m.draining()).isPresent())
                .limit(now.factor())
                .toList();
    }

    /** Unregisters the broker, unless its removal has been cancelled in the meantime. */
    public static List<ClusterRecord> complete(ClusterImage image, BrokerId id) {
        checkNotCancelled(image, id);
        return List.of(new BrokerRemoved(id));
    }

    /** Throws if the broker's removal has been cancelled. */
    public static void checkNotCancelled(ClusterImage image, BrokerId id) {
        if (image.broker(id).filter(b -> !b.draining()).isPresent()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "broker '" + id + "' was not removed because its removal was canceled");
        }
    }

    private static BrokerRegistered marked(BrokerRegistered broker, boolean draining) {
        return new BrokerRegistered(broker.id(), broker.number(), broker.directory(), broker.endpoints(), draining);
    }
}
