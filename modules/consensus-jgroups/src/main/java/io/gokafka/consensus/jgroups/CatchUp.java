package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ThrottledCopy;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log for one lagging follower, one message at a time. A read waits for the replication throttle (new replicas only) and for a
 * share of the broker's {@link CatchUpBudget}. It then runs on another thread, so that a cold read delays no other follower or group.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class CatchUp {
    private final Group group;
    private final StoreLog log;
    private final BrokerId follower;

    /** The memory reservation of the queued or running read, or null. The result of a read with any other reservation is discarded. */
    private CatchUpBudget.@Nullable Share pending;

    /** The throttle's state for this follower; null while it is not throttled. */
    private @Nullable ThrottledCopy copy;

    CatchUp(Group group, StoreLog log, BrokerId follower) {
        this.group = group;
        this.log = log;
        this.follower = follower;
    }

    boolean isReading() {
        return pending != null;
    }

    boolean isThrottled() {
        return copy != null;
    }

    /**
     * How many bytes may be read now; 0 while the follower waits for the throttle.
     *
     * @param appendedBytes the total bytes of entries that this replica has appended as leader
     */
    int allowance(boolean isThrottled, long appendedBytes) {
        int maxMessage = group.options().settings().maxMessage();
        if (!isThrottled) {
            endThrottle();
            return maxMessage;
        }
        if (copy == null) {
            copy = new ThrottledCopy(
                    group.options().throttle(),
                    follower,
                    log.currentTerm(),
                    appendedBytes,
                    notice -> group.outbox().send(follower, new Note.Common(notice)),
                    group.mailbox()::wake);
        }
        return copy.allowance(appendedBytes, log.lastAppended(), maxMessage);
    }

    /** Counts entries against the throttle, and announces them to the follower. */
    void sending(int bytes, long lastIndex) {
        if (copy != null) {
            copy.sending(bytes, lastIndex);
        }
    }

    /**
     * Starts a read. A failure stops the replica, unless the read was cancelled: the log may have been truncated or closed since.
     *
     * @param read runs on another thread
     * @param size the result's bytes
     * @param next runs on the group's thread, and must give the share back
     */
    <T> void read(int bytes, Supplier<T> read, ToIntFunction<T> size, BiConsumer<T, CatchUpBudget.Share> next) {
        pending = group.options()
                .catchUp()
                .ask(
                        follower,
                        bytes,
                        share -> group.options().reads().execute(() -> {
                            try {
                                T result = read.get();
                                share.resize(size.applyAsInt(result));
                                finish(share, () -> next.accept(result, share));
                            } catch (RuntimeException | Error fault) {
                                finish(share, () -> {
                                    share.giveBack();
                                    throw fault;
                                });
                            }
                        }));
    }

    private void finish(CatchUpBudget.Share share, Runnable outcome) {
        group.mailbox().post(() -> {
            if (share.equals(pending)) {
                pending = null;
                outcome.run();
            }
        });
    }

    /** Drops the pending read, and leaves the throttle's queue. */
    void cancel() {
        restart();
        endThrottle();
    }

    /** Drops the pending read, but keeps the follower's throttle credit. */
    void restart() {
        if (pending != null) {
            pending.giveBack();
            pending = null;
            sending(0, 0);
        }
    }

    private void endThrottle() {
        if (copy != null) {
            copy.end();
            copy = null;
        }
    }
}
