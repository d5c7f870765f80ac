package io.gokafka.storage.rocksdb.shared;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Runs a job when asked, in steps, and never twice at a time. No thread exists while there is nothing to do. Safe for use by several threads. */
final class Worker {
    private final Executor executor;
    private final BooleanSupplier step;
    private final AtomicInteger requests = new AtomicInteger();
    private final ReentrantLock stepping = new ReentrantLock(true);

    /** @param step returns whether more is to be done; throws nothing */
    Worker(Executor executor, BooleanSupplier step) {
        this.executor = executor;
        this.step = step;
    }

    /** Platform threads, because the jobs wait in native code. */
    static Executor threads(String name) {
        return job -> Thread.ofPlatform().daemon().name(name).start(job);
    }

    /** The job runs once more after this call. */
    void request() {
        if (requests.getAndIncrement() == 0) {
            try {
                executor.execute(this::serveRequests);
            } catch (RuntimeException | Error noThread) {
                requests.set(0); // the next request tries again
                throw noThread;
            }
        }
    }

    private void serveRequests() {
        int served;
        do {
            served = requests.get();
            runHere();
        } while (requests.addAndGet(-served) > 0);
    }

    /** Runs the job to its end on this thread. So a step that another thread had begun has ended, too. */
    void runHere() {
        boolean more = true;
        while (more) {
            stepping.lock();
            try {
                more = step.getAsBoolean();
            } finally {
                stepping.unlock();
            }
        }
    }
}
