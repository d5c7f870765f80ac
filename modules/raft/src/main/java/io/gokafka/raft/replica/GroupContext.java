package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.raft.RaftSettings;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * What all parts of a replica work with: who it is, what it stores, the network, the clock. For the group's thread.
 *
 * @param options what the replica was given
 * @param mailbox the group's thread
 * @param transport the way to the other replicas
 * @param logState what is known of the log
 * @param termState term, vote and leader
 * @param peers the other replicas, as far as they can be reached
 * @param proposals what producers wait for
 * @param syncer makes the log durable
 * @param snapshots the stored snapshot
 * @param ticker looks after what is under way
 * @param publish is run when what others see has changed, before anyone is told
 */
record GroupContext(
        ReplicaOptions options,
        Mailbox mailbox,
        GroupTransport transport,
        LogState logState,
        TermState termState,
        Peers peers,
        Proposals proposals,
        LogSyncer syncer,
        Snapshots snapshots,
        Ticker ticker,
        Runnable publish) {
    /**
     * Reads what the replica has stored.
     *
     * @param tick goes on with what is under way; says whether there is something
     */
    static GroupContext open(
            ReplicaOptions options, Mailbox mailbox, GroupTransport transport, BooleanSupplier tick, Runnable publish) {
        ReplicaStore store = options.store();
        LogVoters logVoters = new LogVoters(options.spec(), store.log(), store.snapshots());
        LogState logState =
                new LogState(store.log(), logVoters, store.snapshots().load());
        Proposals proposals = new Proposals();
        LongConsumer onDurable = index -> durableUpTo(index, logState, proposals);
        return new GroupContext(
                options,
                mailbox,
                transport,
                logState,
                new TermState(store.votes()),
                new Peers(options.self(), transport, logState),
                proposals,
                new LogSyncer(store.log(), options.durability(), mailbox, options.syncs(), onDurable),
                new Snapshots(store.snapshots()),
                new Ticker(options.timers(), mailbox, tick),
                publish);
    }

    private static void durableUpTo(long index, LogState logState, Proposals proposals) {
        logState.durableUpTo(index);
        proposals.durableUpTo(logState.durable());
    }

    BrokerId self() {
        return options.self();
    }

    RaftSettings settings() {
        return options.settings();
    }

    ReplicaStore store() {
        return options.store();
    }

    PartitionLog log() {
        return options.store().log();
    }

    long now() {
        return options.timers().nanos();
    }

    long wallMillis() {
        return options.timers().wallMillis();
    }

    /** See {@link ElectionRate#count}. */
    void countElectionEvent() {
        options.electionRate().count(now());
    }

    /** Runs something later on the group's thread. */
    void after(Duration delay, Runnable task) {
        options.timers().after(delay, () -> mailbox.post(task));
    }

    /**
     * The same, but the group is not woken for a task that is not wanted any more.
     *
     * @param isWanted is asked on the timer's thread, so the task has to check once more
     */
    void afterIf(Duration delay, BooleanSupplier isWanted, Runnable task) {
        options.timers().after(delay, () -> {
            if (isWanted.getAsBoolean()) {
                mailbox.post(task);
            }
        });
    }

    /**
     * Does something that blocks beside the group's thread, and goes on there with its result.
     *
     * @param counts whether a failure is the replica's, when it is back on the group's thread
     */
    <T> void async(Supplier<T> work, Consumer<T> next, BooleanSupplier counts) {
        options.reads().execute(() -> {
            try {
                T result = work.get();
                mailbox.post(() -> next.accept(result));
            } catch (Throwable fault) {
                mailbox.post(() -> {
                    if (counts.getAsBoolean()) {
                        throw fault;
                    }
                });
            }
        });
    }

    /** Makes the log durable before the call returns. */
    void syncNow() {
        if (logState.durable() < logState.lastIndex()) {
            syncer.quiesce();
            long durable = options.durability() == Durability.OS ? logState.lastIndex() : log().sync();
            durableUpTo(durable, logState, proposals);
        }
    }

    /** Moves the commit index and tells the broker; says whether it moved. */
    boolean commitTo(long index) {
        boolean moved = logState.commitTo(index);
        if (moved) {
            publish.run();
            options.listener().onCommit(logState.commit(), logState.highWatermark());
        }
        return moved;
    }

    boolean isVoter() {
        return logState.voters().contains(self());
    }

    /** Whether it may organise elections and help to begin a group: not when it has lost what it knew. */
    boolean mayElect() {
        return isVoter() && !isLeftBehind() && (options.spec().mayBeNew().getAsBoolean() || !termState.blank());
    }

    /**
     * Whether another replica was made to lead alone since, as the broker knows or this replica heard: those who have nothing of it must not elect a
     * leader beside it.
     */
    boolean isLeftBehind() {
        long heardOf = Math.max(termState.term(), options.spec().lastTerm().getAsLong());
        return UncleanElection.isBetween(logState.end().term(), heardOf);
    }
}
