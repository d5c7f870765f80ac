package io.gokafka.broker.feature.group.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Rights;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Limits a member's pattern to the topics that the member may describe. Only the coordinator's leader knows the members' logins, from their
 * heartbeats. The logins are not stored.
 *
 * <p>Threading: safe for use by several threads.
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

    /** Notes who has sent the heartbeat of a member with a pattern. */
    public void heard(String group, String member, RequestContext caller) {
        callers.put(new Key(group, member), caller);
    }

    /** Before a member's first heartbeat at this leader, the group's present topics count. So a new leader moves no partition. */
    Predicate<String> visibleTo(Group group, String member) {
        RequestContext caller = callers.get(new Key(group.name(), member));
        if (caller == null) {
            GroupHeader header = group.header();
            return topic -> header.isUnfinished() || header.partitionCounts().containsKey(topic);
        }
        return topic -> rights.has(caller, Right.topic(Operation.DESCRIBE, topic));
    }

    /** Notes a member's new target, which may never be stored, and the topics that it was computed from. */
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

    /** Keeps only the members that pass a test of the group's name and the member's id. */
    public void retain(BiPredicate<String, String> isMember) {
        callers.keySet().removeIf(key -> !isMember.test(key.group, key.member));
        assignedFrom.keySet().retainAll(callers.keySet());
    }
}
