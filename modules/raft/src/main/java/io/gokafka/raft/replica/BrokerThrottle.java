package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Throttles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * One broker's limits for copies to new replicas, over all groups. Copies take turns, one message each.
 *
 * <p>A message waits for two limits: this broker's for sending, and the receiver's for receiving. Only the receiver knows what all leaders
 * send to it. So the receiver counts each message, and answers with its debt, which the leader then waits for.
 *
 * <p><b>Threading.</b> Safe for use by several threads, none of which ever waits.
 */
public final class BrokerThrottle {
    /** A message carries the bytes of a tenth of a second, so that a low rate is steady too. */
    private static final int MESSAGES_A_SECOND = 10;

    private static final int SMALLEST_MESSAGE = 4 << 10;
    private static final long SHORTEST_WAIT_NANOS = 1_000_000;
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000;

    private record Receiver(RateLimit limit, SequencedSet<Turn> waiting) {}

    /** The right to send one message. */
    final class Turn {
        private final Receiver receiver;
        private final int mostBytes;
        private final Runnable onGranted;
        private volatile int granted;

        private Turn(Receiver receiver, int mostBytes, Runnable onGranted) {
            this.receiver = receiver;
            this.mostBytes = mostBytes;
            this.onGranted = onGranted;
        }

        /** How many bytes the message may have; 0 until it is this message's turn. */
        int granted() {
            return granted;
        }

        /** Ends the turn, once, with the real size of the message: 0 when none was sent. */
        void end(int sentBytes) {
            change(now -> {
                receiver.waiting().remove(this);
                count(receiver, sentBytes - granted, now);
            });
        }
    }

    private interface Change {
        void make(long now);
    }

    private final BrokerId self;
    private final Timers timers;
    private final RateLimit sending;
    private final RateLimit receiving;
    /** Ordered by the last grant: the receiver that was served last comes last. */
    private final SequencedMap<BrokerId, Receiver> receivers = new LinkedHashMap<>();

    private volatile Throttles throttles = Throttles.NONE;
    private boolean isTimerSet;
    private long timerAt;

    /** Creates a throttle without limits. */
    public BrokerThrottle(BrokerId self, Timers timers) {
        this.self = self;
        this.timers = timers;
        this.sending = new RateLimit(Throttles.UNLIMITED, timers.nanos());
        this.receiving = new RateLimit(Throttles.UNLIMITED, timers.nanos());
    }

    /** Replaces the limits, also for the messages that wait. */
    public void set(Throttles wanted) {
        change(now -> {
            throttles = wanted;
            sending.setRate(wanted.of(self).send(), now);
            receiving.setRate(wanted.of(self).receive(), now);
            receivers.forEach((id, each) -> each.limit().setRate(wanted.of(id).receive(), now));
        });
    }

    /** Whether copies to a broker have a limit. */
    boolean limits(BrokerId to) {
        return rateTo(to) != Throttles.UNLIMITED;
    }

    /** How many bytes a message to a broker should have. */
    int messageBytes(BrokerId to, int mostBytes) {
        return messageBytes(rateTo(to), mostBytes);
    }

    private static int messageBytes(long rate, int mostBytes) {
        long smallest = Math.min(SMALLEST_MESSAGE, rate); // or a small log would pass any throttle in one message
        return (int) Math.min(mostBytes, Math.max(smallest, rate / MESSAGES_A_SECOND));
    }

    private long rateTo(BrokerId to) {
        Throttles now = throttles;
        return Math.min(now.of(self).send(), now.of(to).receive());
    }

    /**
     * Asks for a turn.
     *
     * @param isFirst the first message of a copy goes before others, so that a small log does not wait for many large ones
     * @param onGranted runs on the thread that grants the turn, perhaps before this method returns, and must be short
     */
    Turn ask(BrokerId to, int mostBytes, boolean isFirst, Runnable onGranted) {
        Turn turn = new Turn(receiver(to), mostBytes, onGranted);
        change(_ -> {
            if (isFirst) {
                turn.receiver.waiting().addFirst(turn);
            } else {
                turn.receiver.waiting().addLast(turn);
            }
        });
        return turn;
    }

    /** Counts a message that was sent without a turn. */
    synchronized void sentForced(BrokerId to, int bytes) {
        long now = timers.nanos();
        sending.addForced(bytes, now);
        receiver(to).limit().addForced(bytes, now);
    }

    /** Counts a message that this broker receives; returns the debt to tell its sender, in bytes. */
    public synchronized long received(int bytes, boolean forced) {
        long now = timers.nanos();
        if (forced) {
            receiving.addForced(Math.max(0, bytes), now);
        } else {
            receiving.add(Math.max(0, bytes), now);
        }
        return receiving.debt(now);
    }

    /** Records the debt that a receiver has reported. */
    public synchronized void told(BrokerId by, long debt) {
        receiver(by).limit().raiseTo(debt, timers.nanos());
    }

    private synchronized Receiver receiver(BrokerId id) {
        return receivers.computeIfAbsent(
                id,
                _ -> new Receiver(new RateLimit(throttles.of(id).receive(), timers.nanos()), new LinkedHashSet<>()));
    }

    private void count(Receiver to, long bytes, long now) {
        sending.add(bytes, now);
        to.limit().add(bytes, now);
    }

    /** Makes a change, and grants the turns that are due then. */
    private void change(Change change) {
        List<Turn> granted = new ArrayList<>();
        synchronized (this) {
            long now = timers.nanos();
            change.make(now);
            for (Turn turn = grantNext(now); turn != null; turn = grantNext(now)) {
                granted.add(turn);
            }
            setTimer(now);
        }
        granted.forEach(turn -> turn.onGranted.run());
    }

    private @Nullable Turn grantNext(long now) {
        for (var entry : receivers.entrySet()) {
            Receiver to = entry.getValue();
            if (nanosToWait(to, now) == 0) {
                Turn turn = to.waiting().removeFirst();
                turn.granted = messageBytes(Math.min(sending.rate(), to.limit().rate()), turn.mostBytes);
                count(to, turn.granted, now);
                receivers.putLast(entry.getKey(), to);
                return turn;
            }
        }
        return null;
    }

    private long nanosToWait(Receiver to, long now) {
        return to.waiting().isEmpty()
                ? Long.MAX_VALUE
                : Math.max(sending.nanosToWait(now), to.limit().nanosToWait(now));
    }

    /** No timer runs while nothing waits. */
    private void setTimer(long now) {
        long soonest = Long.MAX_VALUE;
        for (Receiver to : receivers.values()) {
            soonest = Math.min(soonest, nanosToWait(to, now));
        }
        long wait = Math.clamp(soonest, SHORTEST_WAIT_NANOS, LONGEST_WAIT_NANOS);
        long at = now + wait;
        if (soonest != Long.MAX_VALUE && (!isTimerSet || timerAt - at > SHORTEST_WAIT_NANOS)) {
            isTimerSet = true;
            timerAt = at;
            timers.after(Duration.ofNanos(wait), () -> change(_ -> isTimerSet &= timerAt != at));
        }
    }
}
