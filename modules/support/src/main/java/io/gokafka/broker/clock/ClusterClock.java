package io.gokafka.broker.clock;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.clock.TimeEstimate.Basis;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The time of day that a majority of the brokers confirms. While the machine's clock agrees with the majority, this clock shows the machine's time.
 *
 * <p>Each reading checks the machine's clock against the steady clock. So a jump has no effect, not even for an instant, until a comparison has
 * confirmed the jump. A broker that cannot compare its clock with any other follows the machine's clock.
 *
 * <p>Threading: safe for use by several threads, without a lock. One thread at a time calls {@link #accept}.
 */
public final class ClusterClock implements BrokerClock {
    /** The machine's clock has jumped when it has moved by more milliseconds against the steady clock. */
    private static final long JUMP = 1000;

    private final InstantSource machine;
    private final LongSupplier nanos;
    private final AtomicBoolean jumpIsTold = new AtomicBoolean();
    private volatile Runnable onJump = () -> {};
    private volatile State state;
    private volatile Optional<Uptime> uptime = Optional.empty();

    /**
     * The outcome of the last comparison.
     *
     * @param own the {@link #machineOffset} at that comparison
     * @param skew see {@link #skew}, in milliseconds
     * @param reached see {@link ClockComparison#reached}
     */
    private record State(TimeEstimate estimate, long own, long skew, long reached, boolean isSingleBroker) {}

    /**
     * A clock that is yet to be compared.
     *
     * @param nanos a steady clock, as {@link System#nanoTime}
     */
    public ClusterClock(InstantSource machine, LongSupplier nanos) {
        this.machine = machine;
        this.nanos = nanos;
        this.state = new State(TimeEstimate.exactly(Basis.NONE, 0), 0, 0, 0, false);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    /** In doubt, the latest possible time: a stored time that is too late deletes nothing. */
    @Override
    public long millis() {
        State now = state;
        return read(now, now.estimate().latest());
    }

    @Override
    public long reachedMillis() {
        State now = state;
        return now.estimate().basis() == Basis.NONE
                ? UNKNOWN
                : read(now, now.estimate().earliest());
    }

    @Override
    public long strictlyReachedMillis() {
        State now = state;
        if (now.estimate().basis() == Basis.NONE) {
            return UNKNOWN;
        }
        long time = read(now, now.estimate().earliest());
        return now.estimate().followsMachine() ? time : Math.min(time, steadyMillis() + now.reached());
    }

    @Override
    public long millisAfterJump() {
        return hasJumped() ? machine.millis() : millis();
    }

    @Override
    public boolean isUnusedFor(Duration span, long lastUse) {
        Optional<Uptime> known = uptime;
        return known.isPresent() && known.get().hasServedFor(span.toMillis(), lastUse, reachedMillis(), millis());
    }

    private long read(State now, long offset) {
        long time = machine.millis();
        if (now.estimate().followsMachine()) {
            return time;
        }
        long steady = steadyMillis();
        if (Math.abs(time - steady - now.own()) > JUMP) {
            time = steady + now.own();
            if (!jumpIsTold.getAndSet(true)) {
                onJump.run();
            }
        }
        return time + beyondTolerance(offset - now.own());
    }

    private static long beyondTolerance(long difference) {
        return Math.abs(difference) > ClockComparison.TOLERANCE ? difference : 0;
    }

    /** The steady clock, in milliseconds from any origin. */
    public long steadyMillis() {
        return Math.floorDiv(nanos.getAsLong(), 1_000_000);
    }

    /** The machine's time of day minus the steady clock, in milliseconds. */
    public long machineOffset() {
        return machine.millis() - steadyMillis();
    }

    /** Sets the listener for jumps of the clock. The listener runs at most once between two comparisons, and must not wait. */
    public void onJump(Runnable listener) {
        onJump = listener;
    }

    /** Goes by a comparison from now on. */
    public void accept(ClockComparison comparison) {
        long own = comparison.own();
        State before = state;
        // A single broker is its own majority, also against the first broker that joins.
        TimeEstimate estimate = comparison.decide(
                before.isSingleBroker() ? TimeEstimate.exactly(Basis.CONFIRMED, own) : before.estimate());
        // The machine's clock may have moved together with the others while the questions were under way.
        long ownNow = machineOffset();
        long ahead = Math.max(0, Math.min(own, ownNow) - estimate.latest());
        long behind = Math.max(0, estimate.earliest() - Math.max(own, ownNow));
        state = new State(estimate, own, ahead - behind, comparison.reached(estimate), comparison.isOfSingleBroker());
        jumpIsTold.set(false);
    }

    /** Sets when this broker has served; empty while the broker does not serve. */
    public void setUptime(Optional<Uptime> known) {
        uptime = known;
    }

    /** The answer to another broker's question. */
    public ReportedTime describe(BrokerId self) {
        State now = state;
        long time = machine.millis();
        long confirmed = now.estimate().basis() == Basis.CONFIRMED
                ? steadyMillis() + now.estimate().earliest()
                : UNKNOWN;
        return new ReportedTime(self, time, now.isSingleBroker() ? time : confirmed);
    }

    /** How far the machine's clock was ahead of the cluster's time at the last comparison; negative when it was behind. */
    public Duration skew() {
        return Duration.ofMillis(state.skew());
    }

    /** Whether the machine's clock disagrees with the cluster's time. */
    public boolean isMachineWrong() {
        return beyondTolerance(state.skew()) != 0;
    }

    /** How far apart the clocks are when no majority decides between them; otherwise zero. */
    public Duration doubt() {
        TimeEstimate estimate = state.estimate();
        return Duration.ofMillis(beyondTolerance(estimate.latest() - estimate.earliest()));
    }

    /** Whether the machine's clock has jumped since the last comparison. */
    public boolean hasJumped() {
        return Math.abs(machineOffset() - state.own()) > JUMP;
    }
}
