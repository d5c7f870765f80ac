package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's membership in a group, which reconciles the partitions being read with the coordinator's assignment (KIP-848).
 *
 * <p>Confined to the consumer's thread.
 */
final class GroupSession {
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

    private final String group;
    private final Duration timeout;
    private final Caller caller;
    private final ConsumerReader reader;
    private final CommitPolicy commits;
    private final GroupMembership membership;
    private final GroupHeartbeats heartbeats;
    private RebalanceListener listener = new RebalanceListener() {};
    private @Nullable Thread heartbeatThread;

    GroupSession(
            String group,
            ConsumerConfig config,
            ClientConfig client,
            Caller caller,
            Backoff backoff,
            ConsumerReader reader,
            CommitPolicy commits) {
        this.group = group;
        this.timeout = client.operationTimeout();
        this.caller = caller;
        this.reader = reader;
        this.commits = commits;
        String memberId = UUID.randomUUID().toString();
        this.membership = new GroupMembership(group, memberId, config.rebalanceTimeout(), reader::nudge);
        this.heartbeats = new GroupHeartbeats(membership, caller, backoff, client.requestTimeout());
        commits.commitAs(membership);
    }

    void subscribe(List<String> topics, RebalanceListener newListener) {
        listener = newListener;
        membership.subscribe(topics);
        if (heartbeatThread == null) {
            heartbeatThread =
                    Thread.ofVirtual().name("gokafka-heartbeat-" + group).start(heartbeats);
        }
    }

    /** Applies any pending change from the coordinator, and throws any failure that must be reported. */
    void reconcile() {
        switch (membership.task()) {
            case GroupMembership.Task.None() ->
                membership.takeFailure(timeout).ifPresent(failure -> {
                    throw failure;
                });
            case GroupMembership.Task.Drop() -> drop();
            case GroupMembership.Task.Assign(Set<TopicPartition> target) -> change(target);
        }
    }

    /** Leaves the group, so that the other members need not wait for a session timeout. */
    void leave() {
        Set<TopicPartition> owned = new TreeSet<>(reader.partitions());
        Optional<GroupHeartbeat> leaveRequest = membership.stop();
        try {
            if (!owned.isEmpty()) {
                listener.onRevoked(owned);
            }
        } finally {
            awaitLastHeartbeat();
            leaveRequest.ifPresent(this::send);
        }
    }

    /** A heartbeat in flight would rejoin the group if it arrived after the one that leaves. */
    private void awaitLastHeartbeat() {
        try {
            if (heartbeatThread != null) {
                heartbeatThread.join(LEAVE_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // try to leave anyway
        }
    }

    private void change(Set<TopicPartition> target) {
        Set<TopicPartition> before = new TreeSet<>(reader.partitions());
        Set<TopicPartition> revoked = without(before, target);
        Set<TopicPartition> added = without(target, before);
        try {
            if (!revoked.isEmpty()) {
                commits.last();
                listener.onRevoked(revoked);
            }
        } finally {
            reader.keepOnly(target);
            reader.add(added);
            membership.owns(target);
        }
        if (!added.isEmpty()) {
            listener.onAssigned(added);
        }
    }

    private void drop() {
        Set<TopicPartition> lost = new TreeSet<>(reader.partitions());
        reader.keepOnly(Set.of());
        membership.owns(Set.of());
        if (!lost.isEmpty()) {
            listener.onLost(lost);
        }
    }

    private void send(GroupHeartbeat leaveRequest) {
        try {
            Duration atMost = timeout.compareTo(LEAVE_TIMEOUT) < 0 ? timeout : LEAVE_TIMEOUT;
            caller.ask(leaveRequest, Deadline.in(atMost));
        } catch (RequestException | OperationTimeoutException e) {
            return; // the member's session will time out soon
        }
    }

    private static Set<TopicPartition> without(Set<TopicPartition> all, Set<TopicPartition> excluded) {
        Set<TopicPartition> rest = new TreeSet<>(all);
        rest.removeAll(excluded);
        return rest;
    }
}
