package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.group.state.ClassicTraits;
import io.gokafka.broker.feature.group.state.Member;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The leader's unreplicated view of members: their deadlines, and the partitions that they last reported owning. A new leader starts empty
 * and gives every member a fresh session.
 *
 * <p>Threading: thread-safe.
 */
final class Sessions {
    private final Map<Key, Session> sessions = new ConcurrentHashMap<>();
    private final CoordinatorClock clock;
    private final Function<String, Duration> defaultTimeout;

    /** Creates the sessions of one partition. The timeout applies to members that do not specify their own. */
    Sessions(CoordinatorClock clock, Function<String, Duration> defaultTimeout) {
        this.clock = clock;
        this.defaultTimeout = defaultTimeout;
    }

    /** Extends the session when a request arrives, so that a slow decision does not time the member out. */
    void onRequest(String group, String member) {
        sessions.computeIfPresent(new Key(group, member), (k, session) -> renewed(session));
    }

    /** Records that a classic-protocol member has joined or rejoined. */
    void joined(String group, String member, Duration timeout) {
        sessions.put(new Key(group, member), fresh(timeout));
    }

    /** Gives a classic-protocol member a deadline to rejoin. */
    void mustJoin(String group, String member, Duration within) {
        sessions.computeIfPresent(
                new Key(group, member),
                (k, session) -> session.revokeBy.isPresent()
                        ? session
                        : session.revoking(OptionalLong.of(clock.deadline(within))));
    }

    /** Records that the member is in the group, and the partitions that it owns if it reported them. */
    void confirmed(String group, String member, Optional<SortedSet<TopicPartition>> owned) {
        sessions.compute(new Key(group, member), (k, session) -> {
            Session fresh = fresh(defaultTimeout.apply(group)); // which may have changed
            return session == null
                    ? fresh.owning(owned)
                    : fresh.owning(owned.isPresent() ? owned : session.owned).revoking(session.revokeBy);
        });
    }

    Optional<SortedSet<TopicPartition>> lastOwned(String group, String member) {
        Session session = sessions.get(new Key(group, member));
        return session == null ? Optional.empty() : session.owned;
    }

    /**
     * Whether a member has exceeded its session timeout or is too slow to revoke partitions. Starts any timers that are not running yet.
     */
    boolean isOverdue(String group, String id, Member member) {
        Session session = sessions.compute(
                new Key(group, id),
                (k, known) ->
                        (known == null ? fresh(timeoutOf(group, member)) : known).revoking(revokeBy(known, member)));
        return clock.isPast(session.deadline)
                || (session.revokeBy.isPresent() && clock.isPast(session.revokeBy.getAsLong()));
    }

    /** Drops the sessions of former members. */
    void retain(BiPredicate<String, String> isMember) {
        sessions.keySet().removeIf(key -> !isMember.test(key.group, key.member));
    }

    void clear() {
        sessions.clear();
    }

    private Duration timeoutOf(String group, Member member) {
        return member.classic().map(ClassicTraits::sessionTimeout).orElseGet(() -> defaultTimeout.apply(group));
    }

    private Session fresh(Duration timeout) {
        return new Session(timeout, clock.deadline(timeout), Optional.empty(), OptionalLong.empty());
    }

    private Session renewed(Session session) {
        return session.until(clock.deadline(session.timeout));
    }

    private OptionalLong revokeBy(@Nullable Session known, Member member) {
        if (member.classic().isPresent()) {
            return known == null ? OptionalLong.empty() : known.revokeBy;
        }
        if (member.revoking().isEmpty()) {
            return OptionalLong.empty();
        }
        return known != null && known.revokeBy.isPresent()
                ? known.revokeBy
                : OptionalLong.of(clock.deadline(member.rebalanceTimeout()));
    }

    private record Key(String group, String member) {}

    /**
     * A member's session.
     *
     * @param timeout the session timeout
     * @param deadline when the session expires without another request
     * @param owned the partitions that the member last reported, if any
     * @param revokeBy the deadline for a pending revocation, if any
     */
    private record Session(
            Duration timeout, long deadline, Optional<SortedSet<TopicPartition>> owned, OptionalLong revokeBy) {
        Session until(long later) {
            return new Session(timeout, later, owned, revokeBy);
        }

        Session owning(Optional<SortedSet<TopicPartition>> partitions) {
            return new Session(timeout, deadline, partitions, revokeBy);
        }

        Session revoking(OptionalLong by) {
            return new Session(timeout, deadline, owned, by);
        }
    }
}
