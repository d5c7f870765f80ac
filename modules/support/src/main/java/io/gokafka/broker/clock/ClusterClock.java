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
 * The wall-clock time that a majority of the brokers confirms. While the machine's clock agrees with the majority, this clock shows the
 * machine's time.
 *
 * <p>Every reading checks the machine's clock against the monotonic clock, so a jump has no effect, however briefly, until a comparison
 * confirms it. A broker that cannot compare its clock with any other follows the machine's clock.
 *
 * <p>Thread-safe and lock-free, except that only one thread at a time may call {@link #accept}.
 */
public final class ClusterClock implements BrokerClock {
    /** The machine's clock has jumped if it moves by more than this many milliseconds relative to the monotonic clock. */
    private static final long JUMP_MILLIS = 250;

    /**
     * The largest difference between two brokers' clocks once a majority has confirmed them, not counting the round trip of a comparison.
     * With an even number of clocks, the middle two may be one tolerance apart. Each broker may be another tolerance beyond them without
     * being corrected, and may then move by almost a jump before it compares again.
     *
     * <p>There is no bound before a majority confirms the time, or until the next comparison after most clocks have moved. A deadline that
     * another broker must not see pass early is therefore stored as {@link #millis} plus this, and compared with {@link #reachedMillis},
     * which stays behind while the time is uncertain and is {@link #UNKNOWN} before the first comparison.
     */
    public static final Duration MAX_SKEW = Duration.ofMillis(3 * ClockComparison.TOLERANCE + 2 * JUMP_MILLIS);

    private final InstantSource machine;
    private final LongSupplier nanos;
    private final AtomicBoolean isJumpReported = new AtomicBoolean();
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
     * Creates a clock that has not been compared yet.
     *
     * @param nanos a monotonic clock like {@link System#nanoTime}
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

    /** If uncertain, returns the latest possible time, because a timestamp that is too late causes no deletion. */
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
        if (Math.abs(time - steady - now.own()) > JUMP_MILLIS) {
            time = steady + now.own();
            if (!isJumpReported.getAndSet(true)) {
                onJump.run();
            }
        }
        return time + beyondTolerance(offset - now.own());
    }

    private static long beyondTolerance(long difference) {
        return Math.abs(difference) > ClockComparison.TOLERANCE ? difference : 0;
    }

    /** The monotonic clock, in milliseconds from an arbitrary origin. */
    public long steadyMillis() {
        return Math.floorDiv(nanos.getAsLong(), 1_000_000);
    }

    /** The machine's wall-clock time minus the monotonic clock, in milliseconds. */
    public long machineOffset() {
        return machine.millis() - steadyMillis();
    }

    /** Sets the listener for clock jumps. It runs at most once between two comparisons, and must not block. */
    public void onJump(Runnable listener) {
        onJump = listener;
    }

    /** Adopts the result of a comparison. */
    public void accept(ClockComparison comparison) {
        long own = comparison.own();
        State before = state;
        // A single broker is its own majority, even against the first broker that joins.
        TimeEstimate estimate = comparison.decide(
                before.isSingleBroker() ? TimeEstimate.exactly(Basis.CONFIRMED, own) : before.estimate());
        // The machine's clock may have moved together with the others while the requests were in flight.
        long ownNow = machineOffset();
        long ahead = Math.max(0, Math.min(own, ownNow) - estimate.latest());
        long behind = Math.max(0, estimate.earliest() - Math.max(own, ownNow));
        state = new State(estimate, own, ahead - behind, comparison.reached(estimate), comparison.isOfSingleBroker());
        isJumpReported.set(false);
    }

    /** Sets the periods in which this broker has served; empty while it is not serving. */
    public void setUptime(Optional<Uptime> known) {
        uptime = known;
    }

    /** The response to another broker's request for the time. */
    public ReportedTime describe(BrokerId self) {
        State now = state;
        long time = machine.millis();
        long confirmed = now.estimate().basis() == Basis.CONFIRMED
                ? steadyMillis() + now.estimate().earliest()
                : UNKNOWN;
        return new ReportedTime(self, time, now.isSingleBroker() ? time : confirmed);
    }

    /** How far the machine's clock was ahead of the cluster's time at the last comparison; negative if it was behind. */
    public Duration skew() {
        return Duration.ofMillis(state.skew());
    }

    /** Whether the machine's clock disagrees with the cluster's time. */
    public boolean isMachineWrong() {
        return beyondTolerance(state.skew()) != 0;
    }

    /** How far apart the clocks are if no majority decides between them; otherwise zero. */
    public Duration doubt() {
        TimeEstimate estimate = state.estimate();
        return Duration.ofMillis(beyondTolerance(estimate.latest() - estimate.earliest()));
    }

    /** Whether the machine's clock has jumped since the last comparison. */
    public boolean hasJumped() {
        return Math.abs(machineOffset() - state.own()) > JUMP_MILLIS;
    }
}
