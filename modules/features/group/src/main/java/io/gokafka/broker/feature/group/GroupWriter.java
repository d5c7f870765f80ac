package io.gokafka.broker.feature.group;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.CoordinatorResult;
import io.gokafka.broker.coordinator.Decider;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateOperations;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Turns decisions about a group into records, and rejects those that exceed the partition's limits. Notifies the {@link ClassicCoordinator}
 * when a group changes its protocol.
 *
 * <p>Threading: thread-safe.
 *
 * @param maxGroups the maximum number of groups in the partition
 * @param client the caller. Without one, as for a link or a restore, a new group counts as imported
 */
record GroupWriter(
        Decider<GroupsState> decider, ClassicCoordinator classic, int maxGroups, Optional<RequestContext> client) {
    /** Names may be long, but a snapshot of the groups must fit in memory. */
    private static final long MAX_EXCESS = 64 << 20;

    /** The writer for a request that may create a group. */
    GroupWriter forClient(RequestContext caller) {
        return new GroupWriter(decider, classic, maxGroups, Optional.of(caller));
    }

    StateOperations<GroupsState> operations() {
        return decider.operations();
    }

    /** Makes a decision for a group. Completes once the changes are committed or, if there are none, once leadership is confirmed. */
    <T> CompletableFuture<T> decide(String name, Function<Group, Outcome<T>> rule) {
        return decide(name, rule, _ -> false);
    }

    /**
     * Like {@link #decide(String, Function)}, but skips the confirmation for some responses that change nothing.
     *
     * @param isHarmless whether a response is harmless when it comes from a deposed leader
     */
    <T> CompletableFuture<T> decide(String name, Function<Group, Outcome<T>> rule, Predicate<T> isHarmless) {
        return decideOnState(name, state -> rule.apply(state.group(name)), isHarmless);
    }

    /** Makes a decision with a rule that needs the partition's entire state. */
    <T> CompletableFuture<T> decideOnState(
            String name, Function<GroupsState, Outcome<T>> rule, Predicate<T> isHarmless) {
        return decider.decide(name, state -> {
            Outcome<T> outcome = rule.apply(state);
            CoordinatorResult<T> result = result(state, name, outcome);
            return isHarmless.test(outcome.response()) ? result.unconfirmed() : result;
        });
    }

    /** Checks the limits and encodes the changes. Call on the state's thread, in a decision about the group. */
    <T> CoordinatorResult<T> result(GroupsState state, String name, Outcome<T> outcome) {
        checkRoom(state, state.group(name), outcome.changes());
        long growth = checkMemory(state, state.group(name), outcome.changes());
        Decision<T> encoded = outcome.toDecision();
        checkSize(encoded);
        CoordinatorResult<T> result = CoordinatorResult.of(encoded.records(), outcome.response());
        if (growth > 0) {
            // Many groups may be decided before the first of them is replayed.
            StateBudget budget = state.memory().budget();
            budget.addProposed(growth);
            result = result.whenSettled(_ -> budget.addProposed(-growth));
        }
        if (!followClassic(name, outcome.changes())) {
            return result;
        }
        boolean rebalances = !Downgrade.keepsAssignment(state.group(name), outcome.changes());
        return result.then(response -> handOver(name, rebalances).thenApply(_ -> response));
    }

    /** Releases the waiting requests of a group that leaves the classic protocol. Returns whether the group changes to the classic protocol. */
    private boolean followClassic(String name, List<GroupRecord> changes) {
        boolean became = false;
        for (GroupRecord change : changes) {
            if (change instanceof GroupRecord.Classic(String g, var generation)) {
                became = generation.isPresent();
                if (generation.isEmpty()) {
                    classic.release(name);
                }
            }
        }
        return became;
    }

    private CompletableFuture<Boolean> handOver(String name, boolean rebalances) {
        return operations().readUnconfirmed(state -> {
            if (rebalances) {
                classic.rebalanceSoon(name);
            } else {
                classic.release(name);
            }
            return true;
        });
    }

    private void checkRoom(GroupsState state, Group group, List<GroupRecord> changes) {
        if (!changes.isEmpty() && group.isAbsent() && !hasRoomForNew(state, group.name())) {
            throw full(group.name(), maxGroups);
        }
        if (group.hasLongName()
                && state.excess() > MAX_EXCESS
                && changes.stream().anyMatch(GroupWriter::adds)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "cannot store more members or offsets for group " + group.name()
                            + ": its name is very long and is repeated in every record");
        }
    }

    /** An import may use the whole limit. */
    private boolean hasRoomForNew(GroupsState state, String name) {
        int count = state.groups().size();
        return client.isEmpty() ? count < maxGroups : state.memory().hasRoomForKey(name, count, maxGroups);
    }

    /** Returns the bytes that the changes add. Removing a member is never rejected, even though the others' assignments grow. */
    private long checkMemory(GroupsState state, Group group, List<GroupRecord> changes) {
        if (changes.isEmpty() || (!group.isAbsent() && changes.stream().noneMatch(GroupWriter::adds))) {
            return 0;
        }
        client.ifPresent(caller -> state.admit(group.name(), caller));
        long growth =
                changes.stream().mapToLong(group::growthBy).sum() + (group.isAbsent() ? group.bytesWhenEmpty() : 0);
        if (client.isEmpty() && (group.isAbsent() || isImport(changes.getFirst()))) {
            state.memory().checkImport(growth, () -> "group '" + group.name() + "'");
        } else {
            state.checkGrowth(group.name(), growth);
        }
        return growth;
    }

    private static boolean isImport(GroupRecord change) {
        return change instanceof GroupRecord.Offset offset
                && offset.offset().filter(StoredOffset::isImported).isPresent();
    }

    private static boolean adds(GroupRecord change) {
        return switch (change) {
            case GroupRecord.Offset(var g, var p, var offset) -> offset.isPresent();
            case GroupRecord.Pending _ -> true;
            case GroupRecord.Membership(var g, var id, var member) -> member.isPresent();
            case GroupRecord.Classic(var g, var generation) -> generation.isPresent();
            case GroupRecord.ShareMembership(var g, var id, var member) -> member.isPresent();
            default -> false;
        };
    }

    static RequestException full(String group, int max) {
        return new RequestException(
                ErrorCode.OVERLOADED,
                "cannot create group " + group + " yet: its coordinator allows " + max
                        + " groups (group-max-groups) and your team has used its share. Wait for empty groups to expire,"
                        + " or delete them with 'gokafka groups delete'");
    }

    private static void checkSize(Decision<?> decision) {
        long bytes = ChangeSize.of(decision);
        if (bytes > ChangeSize.MAX) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the request would store " + bytes + " bytes at once, but the maximum is " + ChangeSize.MAX
                            + "; split it into smaller requests");
        }
    }
}
