package io.gokafka.broker.feature.group.classic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A classic group's members, its leader, and the member IDs that were issued but have not joined yet. Confined to the state's thread. */
final class Roster {
    private final String group;

    /** In join order. */
    private final Map<String, LiveMember> members = new LinkedHashMap<>();

    /** The member IDs of static members, by instance ID. */
    private final Map<String, String> statics = new HashMap<>();

    /** When each issued member ID expires. */
    private final Map<String, Long> pending = new HashMap<>();

    private Optional<String> leader = Optional.empty();

    Roster(String group) {
        this.group = group;
    }

    Collection<LiveMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    List<ClassicMember> abouts() {
        return members.values().stream().map(LiveMember::about).toList();
    }

    Optional<LiveMember> member(String id) {
        return Optional.ofNullable(members.get(id));
    }

    Optional<LiveMember> named(String instance) {
        return Optional.ofNullable(statics.get(instance)).map(members::get);
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    int size() {
        return members.size();
    }

    Map<String, Long> pending() {
        return pending;
    }

    Optional<String> leader() {
        return leader;
    }

    void lead(Optional<String> id) {
        leader = id;
    }

    boolean isLeader(LiveMember member) {
        return leader.filter(member.id::equals).isPresent();
    }

    /** The member that sent a request. Throws if it is unknown, or if another member has taken its instance ID. */
    LiveMember checked(String id, Optional<String> instance) {
        if (instance.isPresent()) {
            String holder = statics.get(instance.get());
            if (holder != null && !holder.equals(id)) {
                throw ClassicGroupErrors.fenced(group, instance.get());
            }
            if (holder == null) {
                throw ClassicGroupErrors.unknownMember(group, id);
            }
        }
        return member(id).orElseThrow(() -> ClassicGroupErrors.unknownMember(group, id));
    }

    void add(LiveMember member) {
        members.put(member.id, member);
        member.about().instanceId().ifPresent(name -> statics.put(name, member.id));
        pending.remove(member.id);
        if (leader.isEmpty()) {
            leader = Optional.of(member.id);
        }
    }

    /** Removes a member. The caller must respond to its waiting requests. */
    void remove(LiveMember member) {
        members.remove(member.id);
        member.about().instanceId().ifPresent(name -> statics.remove(name, member.id));
        if (isLeader(member)) {
            leader = members.keySet().stream().findFirst();
        }
    }

    /** Replaces a static member with a new process, which has a new member ID and inherits the group leadership. */
    void replace(LiveMember former, LiveMember successor) {
        boolean led = isLeader(former);
        remove(former);
        add(successor);
        if (led) {
            leader = Optional.of(successor.id);
        }
    }

    /** Whether all members are waiting for the next generation. An issued member ID counts as a member that is about to join. */
    boolean isComplete() {
        return members.isEmpty()
                || (pending.isEmpty() && members.values().stream().allMatch(LiveMember::isJoining));
    }

    int joining() {
        return (int) members.values().stream().filter(LiveMember::isJoining).count();
    }

    /** The dynamic members that have not rejoined. */
    List<LiveMember> absent() {
        return members.values().stream()
                .filter(m -> !m.isJoining() && !m.isStatic())
                .toList();
    }

    List<LiveMember> owingSync() {
        return members.values().stream().filter(LiveMember::owesSync).toList();
    }

    /** Replaces a leader that has not rejoined, since it cannot compute the assignment. Returns false if no member has joined. */
    boolean electLeader() {
        if (leader.flatMap(this::member).filter(LiveMember::isJoining).isPresent()) {
            return true;
        }
        Optional<String> next = members.values().stream()
                .filter(LiveMember::isJoining)
                .map(m -> m.id)
                .findFirst();
        leader = next.isPresent() ? next : leader;
        return next.isPresent();
    }

    /** How long a rebalance may take: the longest rebalance timeout of any member. */
    Duration rebalanceTimeout() {
        return members.values().stream()
                .map(m -> m.about().rebalanceTimeout())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    void clear() {
        new ArrayList<>(members.values()).forEach(this::remove);
        leader = Optional.empty();
    }
}
