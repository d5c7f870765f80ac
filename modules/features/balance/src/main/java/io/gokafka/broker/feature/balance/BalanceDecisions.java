package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.api.request.DescribeBalance.Reason;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord;
import io.gokafka.broker.feature.balance.plan.Plan.Step;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Turns commands and plans into metadata records. Each function validates its change against the leader's current state. Pure. */
final class BalanceDecisions {
    private BalanceDecisions() {}

    static List<ClusterRecord> alter(ClusterImage image, AlterBalance request) {
        Mode wanted = request.pause() ? Mode.PAUSED : Mode.ON;
        return BalanceImage.of(image).mode() == wanted
                ? List.of()
                : List.of(new BalanceRecord.BalanceSet(request.pause()));
    }

    static List<ClusterRecord> pin(ClusterImage image, PinPartitions request) {
        ClusterImage.Topic topic = image.topic(request.topic())
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC,
                        "topic '" + request.topic() + "' does not exist; see 'gokafka topics list'"));
        for (int partition : request.partitions()) {
            if (partition < 0 || partition >= topic.partitionCount()) {
                throw new RequestException(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic '" + topic.name() + "' has no partition " + partition + " (valid range: 0 to "
                                + (topic.partitionCount() - 1) + ")");
            }
        }
        IntStream asked = request.partitions().isEmpty()
                ? IntStream.range(0, topic.partitionCount())
                : request.partitions().stream().mapToInt(Integer::intValue).distinct();
        List<Integer> changed = asked.filter(
                        partition -> BalanceImage.of(image).isPinned(topic.id(), partition) == request.unpin())
                .boxed()
                .toList();
        return changed.isEmpty()
                ? List.of()
                : List.of(new BalanceRecord.PinsSet(topic.id(), changed, !request.unpin()));
    }

    static List<ClusterRecord> drain(ClusterImage image, DrainBroker request) {
        BrokerId id = request.id();
        image.requireBroker(id);
        boolean isDrained = BalanceImage.of(image).drained().contains(id);
        return isDrained == request.cancel() ? List.of(new ClusterRecord.DrainSet(id, !request.cancel())) : List.of();
    }

    /** Marks brokers as lost, unless an operator has paused repair, or has drained or removed them in the meantime. */
    static List<ClusterRecord> giveUp(ClusterImage image, Collection<BrokerId> brokers) {
        return brokers.stream()
                .sorted()
                .filter(broker -> BalanceImage.of(image).mode() == Mode.ON && isInService(image, broker))
                .<ClusterRecord>map(broker -> new ClusterRecord.LossSet(broker, true))
                .toList();
    }

    static List<ClusterRecord> takeBack(ClusterImage image, Collection<BrokerId> brokers) {
        return brokers.stream()
                .filter(BalanceImage.of(image).lost()::contains)
                .<ClusterRecord>map(broker -> new ClusterRecord.LossSet(broker, false))
                .toList();
    }

    /** Starts the steps that still apply. The others are dropped, and the next plan reconsiders their partitions. */
    static List<ClusterRecord> start(ClusterImage image, List<Step> steps) {
        return steps.stream()
                .flatMap(step -> placement(image, step).filter(now -> applies(image, step, now)).stream()
                        .<ClusterRecord>map(now -> new ClusterRecord.ReplicasMoved(
                                step.topicId(), step.partition(), step.to(), now.factor(), from(step, now))))
                .toList();
    }

    /** The current placement of a step's partition; empty if its topic was deleted. */
    static Optional<Placement> placement(ClusterImage image, Step step) {
        return image.topic(step.topicId()).map(topic -> topic.placements().get(step.partition()));
    }

    private static boolean applies(ClusterImage image, Step step, Placement now) {
        BalanceImage balance = BalanceImage.of(image);
        if (balance.mode() != Mode.ON
                || !now.replicas().equals(step.from())
                || !step.added().stream().allMatch(broker -> isInService(image, broker))) {
            return false;
        }
        if (step.reason() != Reason.REPAIR) {
            return !now.isMoving() && !balance.isPinned(step.topicId(), step.partition());
        }
        return step.from().stream()
                .filter(broker -> !step.to().contains(broker))
                .allMatch(broker ->
                        balance.lost().contains(broker) && !balance.drained().contains(broker));
    }

    /** A repair may redirect a reassignment whose target is lost. It keeps its original replicas, so that it can still be canceled. */
    private static List<BrokerId> from(Step step, Placement now) {
        if (now.isMoving()) {
            return now.from();
        }
        return step.isMove() ? now.replicas() : List.of();
    }

    private static boolean isInService(ClusterImage image, BrokerId broker) {
        return image.broker(broker).filter(member -> !member.draining()).isPresent()
                && !BalanceImage.of(image).drained().contains(broker)
                && !BalanceImage.of(image).lost().contains(broker);
    }
}
