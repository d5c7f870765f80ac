package io.gokafka.broker.feature.group;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateOperations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Carries decisions about groups out, within bounds, and tells the coordinator of classic groups when one comes or goes.
 *
 * <p>Threading: safe for use by several threads.
 *
 * @param maxGroups the most groups of the partition
 */
record Decider(StateOperations<GroupsState> operations, ClassicCoordinator classic, int maxGroups) {
    /** Names of any length are taken, but an image of the groups has to fit into memory. */
    private static final long MAX_EXCESS = 64 << 20;

    /** Decides about a group; the answer comes when what it changes is committed. */
    <T> CompletableFuture<T> decide(String name, Function<Group, Outcome<T>> decision) {
        Attempt<T> attempt = attempt(name, decision);
        return attempt.follow(operations.decide(name, attempt::decide));
    }

    /**
     * The same as {@link #decide(String, Function)}, without the cost of a confirmation for some answers that change nothing.
     *
     * @param isHarmless whether an answer does no harm when a replaced leader gives it
     */
    <T> CompletableFuture<T> decide(String name, Function<Group, Outcome<T>> decision, Predicate<T> isHarmless) {
        Attempt<T> attempt = attempt(name, decision);
        return attempt.follow(operations.decide(name, state -> {
            Decision<T> decided = attempt.decide(state);
            return isHarmless.test(decided.answer()) ? decided.unconfirmed() : decided;
        }));
    }

    /** A decision that the caller brings to the state's thread. */
    <T> Attempt<T> attempt(String name, Function<Group, Outcome<T>> decision) {
        return new Attempt<>(this, name, decision, new AtomicBoolean());
    }

    /** One decision: what it does on the state's thread, and what follows once it is committed. */
    record Attempt<T>(Decider decider, String name, Function<Group, Outcome<T>> decision, AtomicBoolean becameClassic) {
        /** On the state's thread. */
        Decision<T> decide(GroupsState state) {
            Group group = state.group(name);
            Outcome<T> outcome = decision.apply(group);
            decider.checkRoom(state, group, outcome.changes());
            Decision<T> decided = outcome.toDecision();
            checkSize(decided);
            becameClassic.set(decider.followClassic(name, outcome.changes()));
            return decided;
        }

        /** Nothing follows when this attempt has not decided. */
        CompletableFuture<T> follow(CompletableFuture<T> committed) {
            return committed.thenCompose(answer -> becameClassic.get()
                    ? decider.rebalanceSoon(name).thenApply(done -> answer)
                    : CompletableFuture.completedFuture(answer));
        }
    }

    /** A group that is no classic one any more lets go of who waits; the answer is whether it has just become one. */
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

    private CompletableFuture<Boolean> rebalanceSoon(String name) {
        return operations.readUnconfirmed(state -> {
            classic.rebalanceSoon(name);
            return true;
        });
    }

    private void checkRoom(GroupsState state, Group group, List<GroupRecord> changes) {
        if (!changes.isEmpty() && group.isVoid() && state.groups().size() >= maxGroups) {
            throw full(group.name(), maxGroups);
        }
        if (group.hasLongName()
                && state.excess() > MAX_EXCESS
                && changes.stream().anyMatch(Decider::adds)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "there is no room for more members and offsets of group " + group.name()
                            + ": its name is very long, and each record has it");
        }
    }

    private static boolean adds(GroupRecord change) {
        return switch (change) {
            case GroupRecord.Offset(var g, var p, var offset) -> offset.isPresent();
            case GroupRecord.Pending _ -> true;
            case GroupRecord.Membership(var g, var id, var member) -> member.isPresent();
            case GroupRecord.Classic(var g, var generation) -> generation.isPresent();
            default -> false;
        };
    }

    static RequestException full(String group, int most) {
        return new RequestException(
                ErrorCode.OVERLOADED,
                "there is no room for group " + group + " yet: its coordinator has " + most
                        + " groups, and more are not allowed (group-max-groups). Those without members are forgotten in"
                        + " the course of time, or with: gokafka groups delete");
    }

    private static void checkSize(Decision<?> decision) {
        long bytes = ChangeSize.of(decision);
        if (bytes > ChangeSize.MAX) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the request would store " + bytes + " bytes at once: at most " + ChangeSize.MAX
                            + " are allowed; ask for less in one request");
        }
    }
}
