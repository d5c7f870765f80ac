package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.consensus.stack.RaftIds;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.View;
import org.jgroups.raft.util.ArrayRingBuffer;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Hashes objects with all that they refer to, by reflection. So a new field of the engine is a part of the state without a change here.
 * Two replicas with one fingerprint count as one state.
 */
final class Fingerprint {
    /** Types, and single fields, that decide nothing in the search. */
    private static final Set<String> IGNORED = Set.of(
            // The surroundings. The store's content is hashed as a Status.
            "ReplicaOptions",
            "GroupTransport",
            "Mailbox",
            "PartitionLog",
            "SnapshotStore",
            "VoteStore",
            "LogVoters",
            "ReentrantLock",
            // Times. The search decides when a timeout comes.
            "Ticker",
            "LeaderWatch",
            "FollowerPacing",
            "Elections.search",
            "SpareFollowers",
            "ElectionTimeouts",
            "Elections.nextTry",
            "ElectionBackoff.until",
            "ElectionBackoff.inVain",
            "ElectionBackoff.ledSince",
            "Progress.sentAt",
            "Progress.entriesSentAt",
            "Progress.heardAt",
            "Progress.backoff",
            "Sent.at",
            // Limits and parts that no scenario reaches.
            "ByteBudget",
            "SnapshotReceiver",
            "UncleanElection",
            "CatchUpBudget",
            "ThrottledFollowers",
            "Progress.borrowed",
            "Progress.borrowing",
            // Copies of other state, and values that no later input reads.
            "Published",
            "LogState.uncommitted",
            "LogState.hasCaughtUp",
            "LogSyncer.wanted",
            "Peers.gone",
            // JGroups-raft and its guards: the surroundings, locks and statistics.
            "Network",
            "ReplicaStore",
            "ReplicaListener",
            "Runner",
            "Lock",
            "CondVar",
            "LongAdder",
            "AverageMinMax",
            "ReadOnlyRequestRepository",
            "RAFT.curr_log_size",
            "RAFT.log_dir",
            "Group.views",
            "Followers.appendedBytes",
            "Reports",
            "StoreLog.ends",
            "HeldEntries.indexBefore",
            "HeldEntries.termBefore",
            // Their times, and the counts that only stretch times.
            "LibraryReplica.tickIsScheduled",
            "LeaderSearch.openedAt",
            "LeaderSearch.askAgainAt",
            "LeaderSearch.attempts",
            "LeaderSearch.votesWithoutLeader",
            "GuardedElection.roundDeadline",
            "Refill.nonce",
            "Wish.deadline",
            "Read.since");

    /** Times that decide by being past or not. */
    private static final Set<String> TIMES = Set.of("askedAt", "quietUntil", "abstainsUntil");

    private static final ClassValue<Field[]> FIELDS = new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
            if (type != Object.class && !type.isHidden() && type.getName().startsWith("java.")) {
                throw new IllegalStateException(
                        "a replica has a field of " + type + ": hash the type in add(), or list the field in IGNORED");
            }
            // A protocol of JGroups has only its place in the stack, and the library's state is in the classes between.
            Field[] fields = Stream.<Class<?>>iterate(
                            type,
                            each -> each != Protocol.class && !each.getName().startsWith("java."),
                            Class::getSuperclass)
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> !type.isHidden() && !Modifier.isStatic(field.getModifiers()))
                    .filter(field -> !field.getName().startsWith("num_"))
                    .filter(field -> !IGNORED.contains(field.getType().getSimpleName()))
                    .filter(field ->
                            !IGNORED.contains(field.getDeclaringClass().getSimpleName() + "." + field.getName()))
                    .toArray(Field[]::new);
            AccessibleObject.setAccessible(fields, true);
            return fields;
        }
    };

    private final IdentityHashMap<Object, Integer> seen = new IdentityHashMap<>();
    private final long now;
    private final Predicate<Address> isCurrent;
    private long hash;

    private Fingerprint(long now, Predicate<Address> isCurrent) {
        this.now = now;
        this.isCurrent = isCurrent;
    }

    static long of(Object... roots) {
        return at(0, _ -> true, roots);
    }

    /** @param isCurrent whether an address is that of its broker's latest start */
    static long at(long now, Predicate<Address> isCurrent, Object... roots) {
        Fingerprint fingerprint = new Fingerprint(now, isCurrent);
        for (Object root : roots) {
            fingerprint.add(root);
        }
        return fingerprint.hash;
    }

    /** Adds a value to a hash, with the mixing function of SplitMix64. */
    static long mix(long hash, long value) {
        long mixed = hash * 31 + value + 0x9E37_79B9_7F4A_7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return mixed ^ (mixed >>> 31);
    }

    private void addNumber(long value) {
        hash = mix(hash, value);
    }

    private void add(@Nullable Object value) {
        switch (value) {
            case null -> addNumber(Long.MIN_VALUE);
            case Number number -> addNumber(number.longValue());
            case Boolean flag -> addNumber(flag ? 1 : 0);
            case BrokerId replica -> addNumber(Names.number(replica));
            case Address address -> {
                add(RaftIds.brokerOf(address));
                add(isCurrent.test(address));
            }
            case View view -> add(view.getMembers());
            case ArrayRingBuffer<?> ring -> {
                addNumber(ring.getHeadSequence());
                ring.forEach((item, _) -> add(item));
            }
            case String text -> addNumber(text.hashCode());
            case Enum<?> constant -> add(constant.name());
            case Optional<?> optional -> add(optional.orElse(null));
            case OptionalLong optional -> addNumber(optional.orElse(Long.MIN_VALUE));
            case CompletableFuture<?> future -> add(future.isDone());
            case Duration time -> addNumber(time.toNanos());
            case Throwable _ -> addNumber(1);
            case byte[] bytes -> addNumber(Arrays.hashCode(bytes));
            case ByteBuffer bytes -> addNumber(bytes.hashCode());
            case Collection<?> items -> {
                addNumber(items.size());
                items.forEach(this::add);
            }
            case Map<?, ?> map -> {
                add(map.keySet());
                add(map.values());
            }
            default -> addFields(value);
        }
    }

    private void addFields(Object object) {
        String type =
                object.getClass().isHidden() ? "lambda" : object.getClass().getName();
        boolean isValue = object instanceof Record && !type.endsWith("GroupContext"); // all parts share the context
        Integer earlier = isValue ? null : seen.putIfAbsent(object, seen.size());
        if (earlier != null) {
            addNumber(earlier);
            return;
        }
        addNumber(type.hashCode());
        try {
            for (Field field : FIELDS.get(object.getClass())) {
                add(
                        TIMES.contains(field.getName())
                                ? (Object) Long.signum(field.getLong(object) - now)
                                : field.get(object));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read the fields of " + type, e);
        }
    }
}
