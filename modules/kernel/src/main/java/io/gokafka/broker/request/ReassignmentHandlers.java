package io.gokafka.broker.request;

import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Moves partitions, and tells which are on the move. */
final class ReassignmentHandlers {
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(5);

    private final ClusterMetadata metadata;
    private final MetadataLeader leader;

    ReassignmentHandlers(ClusterMetadata metadata, MetadataLeader leader) {
        this.metadata = metadata;
        this.leader = leader;
    }

    void addTo(RequestRouter router) {
        router.add(
                ReassignPartition.class, (BlockingHandler<ReassignPartition, ReassignPartition.Result>) this::reassign);
        router.addBlocking(ListReassignments.class, this::list);
        router.addBlocking(AlterReplicationFactor.class, this::alterFactor);
        router.addBlocking(MoveReplicas.class, this::moveReplicas);
    }

    /** The metadata's leader answers: operators take a move that is not listed for complete, and stop the brokers that it has left. */
    private ListReassignments.Result list(ListReassignments request, RequestContext context)
            throws InterruptedException {
        return leader.apply(request, () -> metadata.confirmedReassignments(request), context, SEEN_WITHIN);
    }

    /** Whoever asks this broker next sees what was decided. */
    private ReassignPartition.Result reassign(ReassignPartition request, RequestContext context)
            throws InterruptedException {
        ReassignPartition.Result decided = leader.apply(request, () -> metadata.reassign(request), context);
        metadata.await(image -> isSeen(image, request), SEEN_WITHIN);
        return decided;
    }

    private AlterReplicationFactor.Result alterFactor(AlterReplicationFactor request, RequestContext context)
            throws InterruptedException {
        AlterReplicationFactor.Result decided =
                leader.apply(request, () -> metadata.alterReplicationFactor(request), context);
        awaitSeen(request.validateOnly() ? List.of() : decided.moves());
        return decided;
    }

    private MoveReplicas.Result moveReplicas(MoveReplicas request, RequestContext context) throws InterruptedException {
        MoveReplicas.Result decided = leader.apply(request, () -> metadata.moveReplicas(request), context);
        awaitSeen(request.validateOnly() ? List.of() : decided.moves());
        return decided;
    }

    /** The moves are written in their order, so the last one stands for all. */
    private void awaitSeen(List<PlannedMove> moves) throws InterruptedException {
        if (!moves.isEmpty()) {
            PlannedMove last = moves.getLast();
            ReassignPartition same = new ReassignPartition(
                    last.partition().topic(), last.partition().partition(), Optional.of(last.to()));
            metadata.await(image -> isSeen(image, same), SEEN_WITHIN);
        }
    }

    private static boolean isSeen(ClusterImage image, ReassignPartition request) {
        return image.topic(request.topic())
                .filter(topic -> request.partition() < topic.partitionCount())
                .map(topic -> topic.placements().get(request.partition()))
                .map(now -> isSeen(now, request))
                .orElse(true);
    }

    private static boolean isSeen(Placement now, ReassignPartition request) {
        return request.replicas().map(wanted -> wanted.equals(now.replicas())).orElse(!now.isMoving());
    }
}
