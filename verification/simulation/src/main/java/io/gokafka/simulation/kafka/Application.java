package io.gokafka.simulation.kafka;

import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A program that uses a client in a process of its own, one step after the other. */
public abstract class Application {
    final String name;
    final Library library;
    final Dialer dialer;
    final ClientHistory history;
    final Scheduler chance = EventLoop.current().scheduler();
    final SimulatedProcess process;

    private final CountDownLatch ended = new CountDownLatch(1);
    private boolean isStopping;
    private boolean isCareful;
    private long successes;

    Application(String name, Library library, Dialer dialer, ClientHistory history) {
        this.name = name;
        this.library = library;
        this.dialer = dialer;
        this.history = history;
        process = new SimulatedProcess(EventLoop.current(), name);
    }

    /** Does one piece of work, and says whether the cluster has served that piece. */
    abstract boolean step() throws InterruptedException;

    /** Is called once, after the last step. */
    void close() throws InterruptedException {}

    /** Begins to work. */
    public final void start(Duration maxPause) {
        process.start("application", () -> {
            while (!isStopping) {
                successes += step() ? 1 : 0;
                Thread.sleep(Duration.ofNanos(chance.between(0, maxPause.toNanos())));
            }
            close();
            ended.countDown();
        });
    }

    /** From now on the application makes no mistakes on purpose, such as a transaction that stays open. */
    public final void beCareful() {
        isCareful = true;
    }

    /** Ends {@link #beCareful}. */
    public final void beCareless() {
        isCareful = false;
    }

    /** Whether to make a mistake now, which happens once in so many times. */
    final boolean blunders(int oneIn) {
        return !isCareful && chance.below(oneIn) == 0;
    }

    /** How many steps the cluster has served. */
    public final long successes() {
        return successes;
    }

    /** Ends after the present step. */
    public final void stop() {
        isStopping = true;
    }

    /** Whether the application has ended. */
    public final boolean hasEnded() {
        return ended.getCount() == 0;
    }

    @Override
    public final String toString() {
        return name;
    }
}
