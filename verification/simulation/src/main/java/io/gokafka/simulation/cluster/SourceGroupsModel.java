package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.RequestException;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.world.Scheduler;
import io.gokafka.tck.source.InMemorySource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A consumer group and a queue of a link's source. Both go forward, go back, and are deleted; a promoted copy must have their last state. */
final class SourceGroupsModel {
    private static final String GROUP = "billing";
    private static final String QUEUE = "mailer";

    private final Scheduler chance;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private boolean isConfigured;

    SourceGroupsModel(Scheduler chance) {
        this.chance = chance;
    }

    /** Draws a change of the source. The offset lies within the partition. */
    Consumer<InMemorySource> step(TopicPartition partition, long offset) {
        return switch (chance.below(9)) {
            case 0 -> {
                offsets.clear();
                yield source -> source.deleteGroup(GROUP);
            }
            case 1 -> {
                starts.clear();
                yield source -> source.deleteGroup(QUEUE);
            }
            case 2 -> {
                isConfigured = !isConfigured;
                Map<String, String> settings = isConfigured ? Map.of("share.delivery.count.limit", "3") : Map.of();
                yield source -> source.configureGroup(QUEUE, settings);
            }
            case 3, 4, 5 -> {
                offsets.put(partition, offset);
                yield source -> source.commit(GROUP, partition, CommittedOffset.of(offset));
            }
            default -> {
                starts.put(partition, offset);
                yield source -> source.setStartOffset(QUEUE, partition, offset);
            }
        };
    }

    /**
     * Compares the cluster's groups in one partition. A forced promotion may leave an earlier state, but none beyond the copy's end.
     * Returns why the cluster could not be asked yet.
     */
    Optional<String> check(Operator operator, TopicPartition partition, long end, boolean isForced)
            throws InterruptedException {
        List<Long> here;
        try {
            operator.insist(new FindCoordinator(GROUP), ErrorCode.INVALID_REQUEST); // creates the topic of the groups
            here = List.of(offset(operator, partition), start(operator, partition));
        } catch (RequestException e) {
            return Optional.of("the groups are not served: " + e.getMessage());
        }
        List<Long> there = List.of(offsets.getOrDefault(partition, -1L), starts.getOrDefault(partition, -1L));
        if (isForced ? Collections.max(here) > end : !here.equals(there)) {
            throw new Violation("the group and the queue are at " + here + " in " + partition + ", which ends at " + end
                    + "; at the source they are at " + there);
        }
        return Optional.empty();
    }

    private static long offset(Operator operator, TopicPartition partition) throws InterruptedException {
        return operator.ask(new FetchOffsets(GROUP, Optional.empty()))
                .offsets()
                .getOrDefault(partition, CommittedOffset.of(-1))
                .offset();
    }

    private static long start(Operator operator, TopicPartition partition) throws InterruptedException {
        try {
            return operator.ask(new DescribeShareOffsets(QUEUE, Optional.of(List.of(partition))))
                    .partitions()
                    .getFirst()
                    .startOffset();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_GROUP) {
                throw e;
            }
            return -1;
        }
    }

    /** Why the settings of the queue are not the source's. A broker may learn them late. */
    Optional<String> settingsDiffer(Operator operator) throws InterruptedException {
        try {
            List<String> here = operator.ask(new ListConfiguredGroups()).groups();
            return here.contains(QUEUE) == isConfigured
                    ? Optional.empty()
                    : Optional.of("the groups with settings are " + here);
        } catch (RequestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
