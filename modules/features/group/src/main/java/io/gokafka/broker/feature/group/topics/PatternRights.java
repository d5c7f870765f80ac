package io.gokafka.broker.feature.group.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.access.Rights;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Limits a member's pattern to the topics that it may describe. Logins are not stored, so only the leader knows them, from the members'
 * heartbeats.
 *
 * <p>Threading: thread-safe.
 */
public final class PatternRights {
    private record Key(String group, String member) {}

    private final Rights rights;
    private final Map<Key, RequestContext> callers = new ConcurrentHashMap<>();
    /** A hash of each member's topics and of the target that was computed from them. Only the balance depends on it. */
    private final Map<Key, Integer> assignedFrom = new ConcurrentHashMap<>();

    public PatternRights(Rights rights) {
        this.rights = rights;
    }

    /** Records who sent the heartbeat of a member with a pattern. */
    public void onRequest(String group, String member, RequestContext caller) {
        callers.put(new Key(group, member), caller);
    }

    /** Until a member's first heartbeat reaches this leader, it sees the group's current topics, so a failover moves no partitions. */
    Predicate<String> visibleTo(Group group, String member) {
        RequestContext caller = callers.get(new Key(group.name(), member));
        if (caller == null) {
            GroupHeader header = group.header();
            return topic -> header.isUnfinished() || header.partitionCounts().containsKey(topic);
        }
        return topic -> rights.has(caller, Right.topic(Operation.DESCRIBE, topic));
    }

    /** Records a member's new target, which may never be stored, and the topics that it was computed from. */
    public void assigning(String group, String member, Set<String> topics, Set<TopicPartition> target) {
        Key key = new Key(group, member);
        if (callers.containsKey(key)) {
            assignedFrom.put(key, Objects.hash(topics, target));
        }
    }

    /** False only if this leader has computed the member's target from these topics, or has not heard from the member yet. */
    boolean mayHaveChanged(String group, String member, Set<String> topics, Set<TopicPartition> target) {
        Key key = new Key(group, member);
        return callers.containsKey(key) && !Objects.equals(assignedFrom.get(key), Objects.hash(topics, target));
    }

    /** Keeps only the members that pass a test of the group name and member ID. */
    public void retain(BiPredicate<String, String> isMember) {
        callers.keySet().removeIf(key -> !isMember.test(key.group, key.member));
        assignedFrom.keySet().retainAll(callers.keySet());
    }
}
