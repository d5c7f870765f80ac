package io.gokafka.broker.metadata.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.DirectoryFenced;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.JoinCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Decides when a broker with an empty disk may replace the member that has the same id. Pure. */
public final class ReplacementDecisions {

    private static final int MAX_LISTED = 5;

    private ReplacementDecisions() {}

    /** The member that a joining broker would replace, if that member has stopped. Empty for any other request. */
    public static Optional<BrokerRegistered> replaced(ClusterImage image, JoinCluster request) {
        boolean isEmptyDisk = request.clusterId().isEmpty() && !image.fenced().contains(request.directory());
        return image.broker(request.id())
                .filter(member -> !member.directory().equals(request.directory()))
                .filter(_ -> isEmptyDisk && image.level().includes(FeatureLevel.BASE));
    }

    /**
     * Gives a member's id, number and replicas to a broker with an empty disk, and fences the member's data directory.
     *
     * @param stopped the data directory whose broker the caller knows to have stopped
     */
    public static Decision<Boolean> replace(ClusterState state, JoinCluster request, UUID stopped) {
        LevelDecisions.checkJoin(state, request);
        ClusterDecisions.checkEndpoints(request.endpoints());
        ClusterImage image = state.view();
        BrokerRegistered member = replaced(image, request)
                .filter(present -> present.directory().equals(stopped))
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNAVAILABLE, "broker '" + request.id() + "' was modified concurrently; try again"));
        refuseLossOfOnlyReplicas(image, member.id());
        List<ClusterRecord> changes = new ArrayList<>(List.of(
                new DirectoryFenced(stopped),
                new BrokerRegistered(
                        member.id(), member.number(), request.directory(), request.endpoints(), member.draining())));
        changes.addAll(ClusterDecisions.rackChange(image, request));
        return ClusterDecisions.decision(changes, true);
    }

    /** Rejects a broker whose data directory has been replaced. */
    static void refuseFenced(ClusterImage image, JoinCluster request) {
        if (image.fenced().contains(request.directory())) {
            throw new RequestException(
                    ErrorCode.BROKER_ID_TAKEN,
                    "the data directory of broker '" + request.id()
                            + "' is fenced: the cluster replaced it with another directory that has the same broker ID."
                            + " Start the broker on that directory or on a new, empty one");
        }
    }

    /**
     * Rejects a replacement if the old directory may hold a partition's only replica. The disk may just be unmounted, and it cannot return
     * once fenced.
     */
    public static void refuseLossOfOnlyReplicas(ClusterImage image, BrokerId broker) {
        List<BrokerId> alone = List.of(broker);
        String only = names(
                image,
                (topic, p) -> topic.replicas(p).equals(alone)
                        || topic.placements().get(p).from().equals(alone));
        if (!only.isEmpty()) {
            throw new RequestException(
                    ErrorCode.BROKER_ID_TAKEN,
                    "broker '" + broker
                            + "' has an empty data directory, but its old directory has the only replica of "
                            + only + ". Start the broker on its old directory; 'gokafka storage set-aside DIR"
                            + " --restore NAME' undoes a rejoin. If that directory is lost, delete"
                            + " these topics and restart the broker");
        }
        // The metadata lists added replicas before they have copied the log. Only a new leader proves that they have.
        String unproven = names(image, (topic, p) -> {
            ClusterImage.Leader last = image.leaders().get(new ClusterImage.PartitionKey(topic.id(), p));
            return topic.initialVoters(p).equals(alone)
                    && topic.replicas(p).contains(broker)
                    && last != null
                    && last.broker().equals(broker);
        });
        if (!unproven.isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "the old directory of broker '" + broker + "' may have the only complete replica of " + unproven
                            + ", because no other replica has been elected yet. If this persists, start the broker on its old"
                            + " directory, or run: gokafka topics recover NAME --accept-loss");
        }
    }

    /** The first few matching partitions, formatted for an error message; empty if none matches. */
    private static String names(ClusterImage image, BiPredicate<ClusterImage.Topic, Integer> test) {
        List<String> partitions = image.topics().values().stream()
                .flatMap(topic -> IntStream.range(0, topic.partitionCount())
                        .filter(p -> test.test(topic, p))
                        .mapToObj(p -> topic.name() + "-" + p))
                .limit(MAX_LISTED + 1)
                .toList();
        return partitions.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (partitions.size() > MAX_LISTED ? " and more" : "");
    }
}
