package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.replica.CatchUpBudget;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One follower's in-flight (unacknowledged) messages, charged to the broker's memory budget. For the group's thread. */
final class Window {
    /**
     * How long a message stays charged before it is presumed lost. The transport's queue has no byte limit, so on a slow link a message can
     * occupy memory long after the follower appears unresponsive.
     */
    private static final long LOST_AFTER_NANOS = Duration.ofSeconds(30).toNanos();

    /** @param share null for new entries, which were not read from the log */
    private record Sent(long lastIndex, int bytes, CatchUpBudget.@Nullable Share share, long at) {}

    private final BrokerId follower;
    private final CatchUpBudget budget;
    private final Deque<Sent> messages = new ArrayDeque<>();

    /** The total size of {@link #messages}. */
    private long bytes;

    Window(BrokerId follower, CatchUpBudget budget) {
        this.follower = follower;
        this.budget = budget;
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    /** The age of the oldest message; 0 when there is none. */
    long unansweredNanos(long now) {
        return messages.isEmpty() ? 0 : now - messages.getFirst().at();
    }

    /** @param share the reservation under which the message was read, which the window releases; null for new entries */
    void add(long lastIndex, int size, CatchUpBudget.@Nullable Share share, long now) {
        messages.addLast(new Sent(lastIndex, size, share, now));
        bytes += size;
        if (share == null) {
            budget.holdFor(follower, size);
        }
    }

    void releaseUpTo(long index) {
        while (!messages.isEmpty() && messages.getFirst().lastIndex() <= index) {
            releaseFirst();
        }
    }

    void releaseLost(long now) {
        while (unansweredNanos(now) > LOST_AFTER_NANOS) {
            releaseFirst();
        }
    }

    private void releaseFirst() {
        Sent first = messages.removeFirst();
        bytes -= first.bytes();
        if (first.share() == null) {
            budget.holdFor(follower, -first.bytes());
        } else {
            first.share().giveBack();
        }
    }
}
