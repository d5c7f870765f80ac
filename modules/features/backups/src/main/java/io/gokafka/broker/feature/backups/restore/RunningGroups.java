package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The consumer groups that are reading the topics that a restore replaces. The import removes the members of classic groups, and the
 * coordinator revokes the partitions of other members. A member keeps fetching from its old position until its next heartbeat, so the
 * topics are served only after the members have dropped those positions.
 *
 * <p>Threading: used for one restore; thread-safe; blocks. Throws {@link RequestException}.
 */
final class RunningGroups {
    /** Several default heartbeat intervals. The wait is bounded because a member may have stopped for good. */
    private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(20);

    private record Running(GroupType type, int members, Set<String> topics) {
        /** The members of a classic group assign the restored topics themselves as soon as they rejoin. */
        boolean hasGivenUp(List<DescribeGroup.Member> now) {
            return now.size() >= members
                    && (type == GroupType.CLASSIC
                            || now.stream()
                                    .flatMap(member -> member.assigned().stream())
                                    .noneMatch(partition -> topics.contains(partition.topic())));
        }
    }

    private final ClusterCaller cluster;
    private final RestorePlan plan;
    private final Map<String, Running> groups = new ConcurrentSkipListMap<>();
    private volatile Deadline deadline = Deadline.in(Duration.ZERO);
    private volatile boolean hasLooked;

    RunningGroups(ClusterCaller cluster, RestorePlan plan) {
        this.cluster = cluster;
        this.plan = plan;
    }

    /** Call before the topics are deleted, because a pattern subscriber shows its topics only while it holds their partitions. */
    void findEarly() throws InterruptedException {
        if (plan.hasGroups() && !hasLooked) {
            var _ = find();
            hasLooked = true;
        }
    }

    /** Queries all brokers. A group stays in the result even if an earlier attempt removed its members. */
    Set<String> find() throws InterruptedException {
        Set<String> names = plan.topics().stream().map(Manifest.Topic::name).collect(Collectors.toSet());
        for (BrokerInfo broker : cluster.kernel().directory().brokers().stream()
                .filter(BrokerInfo::alive)
                .toList()) {
            List<ListGroups.Group> active = cluster.ask(broker.id(), new ListGroups()).groups().stream()
                    .filter(group -> group.members() > 0 && group.type() != GroupType.SHARE)
                    .toList();
            Parallel.forEach(active, Limits.SMALL_CALLS, group -> {
                Set<String> topics = membersOf(group.name()).stream()
                        .flatMap(member -> Stream.concat(
                                member.topics().stream(),
                                member.assigned().stream().map(TopicPartition::topic)))
                        .filter(names::contains)
                        .collect(Collectors.toSet());
                if (!topics.isEmpty()) {
                    groups.putIfAbsent(group.name(), new Running(group.type(), group.members(), topics));
                }
            });
        }
        return groups.keySet();
    }

    /** A running group with no offset for a topic in the backup started reading it later, so it continues with the new records. */
    GroupOffsets completed(String group, GroupOffsets stored, ImportTerms options, Notes notes) {
        Set<String> read =
                Optional.ofNullable(groups.get(group)).map(Running::topics).orElse(Set.of());
        Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>(stored.offsets());
        plan.topics().stream().filter(topic -> read.contains(topic.name())).forEach(topic -> {
            boolean isNew = stored.offsets().keySet().stream()
                    .noneMatch(each -> each.topic().equals(topic.name()));
            for (int number = 0; number < topic.logs().size(); number++) {
                Manifest.Log log = topic.logs().get(number);
                if (isNew || log.start() == log.end()) {
                    TopicPartition partition = new TopicPartition(topic.name(), number);
                    offsets.putIfAbsent(
                            partition, CommittedOffset.of(options.end(partition).orElse(log.end())));
                }
            }
            notes.add(
                    isNew
                            ? "These active groups have no offsets in the backup and continue after the restored records"
                            : "These active groups are reset to their backed-up offsets and reread later records",
                    Printable.text(group) + " in " + topic.name());
        });
        return new GroupOffsets(offsets, stored.copied());
    }

    /** Call once the import has finished. */
    void beginWait() {
        deadline = Deadline.in(REJOIN_TIMEOUT);
    }

    boolean haveGivenUpPositions() throws InterruptedException {
        for (Map.Entry<String, Running> group : groups.entrySet()) {
            if (!deadline.passed() && !group.getValue().hasGivenUp(membersOf(group.getKey()))) {
                return false;
            }
        }
        return true;
    }

    private List<DescribeGroup.Member> membersOf(String group) throws InterruptedException {
        try {
            return cluster.askCoordinator(group, new DescribeGroup(group)).members();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_GROUP) {
                throw e;
            }
            return List.of();
        }
    }
}
