package io.gokafka.broker.disk;

import io.gokafka.api.request.BrokerReport.DiskState;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes to the disk once per second and reports whether it is responsive.
 *
 * <p>Threading: one platform thread writes and another monitors it, because a stalled disk can block every virtual thread carrier.
 */
public final class DiskProbe implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DiskProbe.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** A small write followed by an fsync. */
    public interface Write {
        /** Performs the write, calling {@code onSync} each time the disk responds. */
        void run(Runnable onSync) throws IOException;
    }

    private final StallMeter meter;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread writer;
    private boolean hasFailed;

    /**
     * Starts both threads.
     *
     * @param timeout the {@code disk-stall-timeout} setting
     * @param listener receives the disk state four times per second; must not block
     * @param waits receives, at the same rate, how long the oldest pending call has been waiting
     */
    public DiskProbe(
            Write write, Duration timeout, SlowWrites writes, Consumer<DiskState> listener, Consumer<Duration> waits) {
        meter = new StallMeter(timeout);
        writer = Thread.ofPlatform().daemon().name("disk-probe").start(() -> {
            while (pause(INTERVAL)) {
                attempt(write);
            }
            attempt(write); // saves what was seen of other disks in the last second
        });
        Thread.ofPlatform().daemon().name("disk-watch").start(() -> {
            while (pause(StallMeter.TICK)) {
                DiskState state = meter.tick(writes.tick());
                writes.limit(meter.isWaiting() || state != DiskState.WELL);
                listener.accept(state);
                waits.accept(meter.maxWait());
            }
            writes.limit(false);
        });
    }

    /** A failed write still counts as a response. The replicas will run into the same error on their own. */
    private void attempt(Write write) {
        meter.writing(true);
        try {
            write.run(() -> meter.writing(true));
            hasFailed = false;
        } catch (IOException e) {
            LOG.log(
                    hasFailed ? Level.DEBUG : Level.WARNING,
                    "Failed to save the progress marker of this disk: {0}",
                    FileErrors.explain(e));
            hasFailed = true;
        } finally {
            meter.writing(false);
        }
    }

    private boolean pause(Duration time) {
        try {
            return !closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            writer.join(CLOSE_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
