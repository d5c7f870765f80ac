package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.runtime.Story;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** Membership by the classic protocol, with eager rebalances. The group's leader deals the partitions out in turn. */
final class ClassicMembership implements Membership {
    private static final String PROTOCOL = "roundrobin";
    private static final int NO_GENERATION = -1;
    private static final int SESSION_TIMEOUT_MILLIS = 4_000;
    private static final int REBALANCE_TIMEOUT_MILLIS = 2_000;
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Session session;
    private final List<TopicPartition> all;
    private final Destination coordinator;
    private View view;

    ClassicMembership(Session session, String group, List<TopicPartition> all) {
        this.session = session;
        this.all = all;
        coordinator = Destination.ofGroup(group);
        view = new View(group, "", NO_GENERATION, List.of());
    }

    @Override
    public View view() {
        return view;
    }

    @Override
    public void heartbeat() throws InterruptedException {
        if (view.epoch() == NO_GENERATION) {
            join();
            return;
        }
        Thread.sleep(INTERVAL);
        HeartbeatRequestData request = new HeartbeatRequestData()
                .setGroupId(view.group())
                .setMemberId(view.id())
                .setGenerationId(view.epoch());
        var _ = call(request, HeartbeatResponseData.class, HeartbeatResponseData::errorCode);
    }

    private void join() throws InterruptedException {
        byte[] subscription =
                Utils.toArray(ConsumerProtocol.serializeSubscription(new ConsumerPartitionAssignor.Subscription(
                        List.of(all.getFirst().topic()))));
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(view.group())
                .setMemberId(view.id())
                .setSessionTimeoutMs(SESSION_TIMEOUT_MILLIS)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE);
        request.protocols().add(new JoinGroupRequestProtocol().setName(PROTOCOL).setMetadata(subscription));
        Optional<JoinGroupResponseData> joined =
                call(request, JoinGroupResponseData.class, JoinGroupResponseData::errorCode);
        if (joined.isPresent()) {
            sync(joined.get());
        }
    }

    private void sync(JoinGroupResponseData joined) throws InterruptedException {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(view.group())
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId());
        for (int i = 0; i < joined.members().size(); i++) {
            request.assignments()
                    .add(new SyncGroupRequestAssignment()
                            .setMemberId(joined.members().get(i).memberId())
                            .setAssignment(share(i, joined.members().size())));
        }
        call(request, SyncGroupResponseData.class, SyncGroupResponseData::errorCode)
                .ifPresent(synced -> {
                    List<TopicPartition> partitions =
                            ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(synced.assignment()))
                                    .partitions()
                                    .stream()
                                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                                    .toList();
                    view = new View(view.group(), joined.memberId(), joined.generationId(), partitions);
                    Story.tell(view::toString);
                });
    }

    private byte[] share(int member, int members) {
        return Utils.toArray(ConsumerProtocol.serializeAssignment(new ConsumerPartitionAssignor.Assignment(all.stream()
                .filter(each -> each.partition() % members == member)
                .map(each -> new org.apache.kafka.common.TopicPartition(each.topic(), each.partition()))
                .toList())));
    }

    /** Empty when the member must join again. */
    private <A extends ApiMessage> Optional<A> call(ApiMessage request, Class<A> type, Function<A, Short> errorOf)
            throws InterruptedException {
        A answer = session.insist(coordinator, request, type, errorOf, Session.FOR_EVER)
                .orElseThrow();
        Errors error = Errors.forCode(errorOf.apply(answer));
        switch (error) {
            case NONE -> {
                return Optional.of(answer);
            }
            case MEMBER_ID_REQUIRED -> reset(((JoinGroupResponseData) answer).memberId());
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION -> reset(view.id());
            case UNKNOWN_MEMBER_ID -> reset("");
            default -> throw session.givesUp(ApiKeys.forId(request.apiKey()), error);
        }
        return Optional.empty();
    }

    @Override
    public void leave() throws InterruptedException {
        String id = view.id();
        reset("");
        if (!id.isEmpty()) {
            var _ = session.ask(
                    coordinator,
                    new LeaveGroupRequestData().setGroupId(view.group()).setMemberId(id),
                    Session.REQUEST_TIMEOUT);
        }
    }

    private void reset(String id) {
        view = new View(view.group(), id, NO_GENERATION, List.of());
    }
}
