package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Membership by the consumer protocol (KIP-848). The member gives partitions up at once, without waiting for work in progress. */
final class ConsumerMembership implements Membership {
    private static final int REBALANCE_TIMEOUT_MILLIS = 5_000;

    private final Session session;
    private final String name;
    private final String topic;
    private final Destination coordinator;
    private View view;
    private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned = List.of();
    private int instances;

    ConsumerMembership(Session session, String group, String name, String topic) {
        this.session = session;
        this.name = name;
        this.topic = topic;
        coordinator = Destination.ofGroup(group);
        view = new View(group, name, GroupHeartbeat.JOIN, List.of());
    }

    @Override
    public View view() {
        return view;
    }

    @Override
    public void heartbeat() throws InterruptedException {
        ConsumerGroupHeartbeatRequestData request = request(view.epoch())
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(owned);
        ConsumerGroupHeartbeatResponseData answer = session.insist(
                        coordinator,
                        request,
                        ConsumerGroupHeartbeatResponseData.class,
                        ConsumerGroupHeartbeatResponseData::errorCode,
                        Session.FOR_EVER)
                .orElseThrow();
        Errors error = Errors.forCode(answer.errorCode());
        switch (error) {
            case NONE -> {
                if (!take(answer)) {
                    Thread.sleep(Duration.ofMillis(answer.heartbeatIntervalMs()));
                }
            }
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID -> reset(view.id());
            default -> throw session.givesUp(ApiKeys.CONSUMER_GROUP_HEARTBEAT, error);
        }
    }

    /** Whether the assignment has changed. The member acknowledges a change at once. */
    private boolean take(ConsumerGroupHeartbeatResponseData answer) {
        List<TopicPartition> before = view.partitions();
        List<TopicPartition> partitions = before;
        if (answer.assignment() != null) {
            owned = answer.assignment().topicPartitions().stream()
                    .map(each -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(each.topicId())
                            .setPartitions(each.partitions()))
                    .toList();
            partitions = owned.stream()
                    .flatMap(each -> each.partitions().stream())
                    .map(number -> new TopicPartition(topic, number))
                    .toList();
        }
        View now = new View(view.group(), view.id(), answer.memberEpoch(), partitions);
        if (!now.equals(view)) {
            Story.tell(now::toString);
        }
        view = now;
        return !partitions.equals(before);
    }

    @Override
    public void leave() throws InterruptedException {
        ConsumerGroupHeartbeatRequestData request = request(GroupHeartbeat.LEAVE);
        reset(name + "-" + ++instances);
        var _ = session.ask(coordinator, request, Session.REQUEST_TIMEOUT);
    }

    private void reset(String id) {
        view = new View(view.group(), id, GroupHeartbeat.JOIN, List.of());
        owned = List.of();
    }

    private ConsumerGroupHeartbeatRequestData request(int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(view.group())
                .setMemberId(view.id())
                .setMemberEpoch(epoch);
    }
}
