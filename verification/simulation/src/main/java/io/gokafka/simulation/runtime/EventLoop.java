package io.gokafka.simulation.runtime;

import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One run in simulated time: the events, the process whose turn it is, and the first broken rule.
 *
 * <p>Threading: the platform thread that calls {@link #run} carries all virtual threads of the run. Stand-ins find the loop in a static
 * field, so a class loader has one run at a time.
 */
public final class EventLoop {
    private static @Nullable EventLoop current;

    /** The threads that wait with a time limit. */
    final IdentityHashMap<Thread, Waits.Limit> limits = new IdentityHashMap<>();

    private final Scheduler scheduler;
    private final Story story = new Story();
    private final Thread carrier = Thread.currentThread();
    private @Nullable SimulatedProcess running;
    private volatile @Nullable Throwable failure;
    /** Sets the timers that were rounded up once more, with their exact times. */
    private final List<Runnable> lateTimers = new ArrayList<>();

    private long timerSlackNanos;
    private int hashCodes;

    private EventLoop(long seed) {
        scheduler = new Scheduler(seed);
    }

    /** Begins a run on the calling platform thread. The run before is over. */
    public static EventLoop begin(long seed) {
        EventLoop loop = new EventLoop(seed);
        current = loop;
        return loop;
    }

    /** The run that is under way. */
    public static EventLoop current() {
        return Objects.requireNonNull(current, "no simulation runs");
    }

    /** Called in front of each call that has no stand-in and would use real time, a real thread or a real socket. */
    public static void escaped(String method) {
        Violation violation = new Violation(method + " is not simulated: write a stand-in for it (see Replaces)");
        current().fail(violation);
        throw violation;
    }

    /** Time, chance and the order of events. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** What brokers have logged, and what faults and clients have done. */
    public Story story() {
        return story;
    }

    /** Runs a script on a thread of its own, and all events until the script ends. Throws the first failure of any thread. */
    public void run(SimulatedProcess process, SimulatedProcess.Task script) {
        Thread thread = process.start("script", script);
        while (failure == null && thread.isAlive()) {
            if (!scheduler.step(Long.MAX_VALUE)) {
                throw new Violation("all threads wait for ever");
            }
        }
        Throwable first = failure;
        if (first != null) {
            throw first instanceof Violation violation ? violation : new Violation(first.toString(), first);
        }
    }

    /** Ends the run after the present event. Only the first failure counts. */
    public void fail(Throwable why) {
        if (failure == null) {
            failure = why;
        }
    }

    /**
     * Lets timers fire only at multiples of a time, as an operating system does that saves power. No timer fires early. An hour with a
     * slack of a minute costs sixty rounds of events.
     *
     * @param slack zero for exact timers
     */
    public void timerSlack(Duration slack) {
        timerSlackNanos = slack.toNanos();
        lateTimers.forEach(Runnable::run);
        lateTimers.clear();
    }

    /** Schedules a timer of a process. The timer may be run twice, and must ignore the second time. */
    void set(SimulatedProcess process, long nanos, Runnable timer) {
        long due = scheduler.now() + Math.clamp(nanos, 0, Long.MAX_VALUE / 4);
        if (timerSlackNanos == 0) {
            process.at(due, timer);
        } else {
            process.at(Math.ceilDiv(due, timerSlackNanos) * timerSlackNanos, timer);
            lateTimers.add(() -> process.at(due, timer));
        }
    }

    SimulatedProcess running() {
        return Objects.requireNonNull(running, "no simulated process runs");
    }

    void enter(SimulatedProcess process) {
        running = process;
    }

    /** The JVM wakes a virtual thread from a thread of its own after the virtual thread has waited for a monitor. */
    @SuppressWarnings("ReferenceEquality")
    boolean isCalledFromOutside() {
        return Thread.currentThread() != carrier && !Thread.currentThread().isVirtual();
    }

    int nextHashCode() {
        return ++hashCodes;
    }
}
