package io.gokafka.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps a member in its share group, and leaves the group at the end.
 *
 * <p>A partition may be assigned to a single member, which would block it forever if it hung. The member therefore unsubscribes from all
 * topics once no thread has asked for records for a heartbeat interval, but keeps its locks.
 *
 * <p>Threading: {@link #run} has its own thread. The package-private methods may be called from any thread.
 */
final class ShareHeartbeats implements Runnable {
    /** Shorter than the session timeout, so that a heartbeat to a dead coordinator leaves time for one to its successor. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * The timeout doubles up to this while there is no response. Otherwise, many members joining at once would all time out before their
     * turn.
     */
    private static final Duration MAX_TIMEOUT = TIMEOUT.multipliedBy(8);

    private final QueueConfig config;
    private final String member;
    private final Caller caller;
    private final Backoff backoff;
    private final QueueLoop loop;
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicInteger receivers = new AtomicInteger();
    private volatile long lastReceive = System.nanoTime();
    private volatile boolean isSubscribed = true;
    private volatile boolean isLeaving;
    private long intervalNanos = Long.MAX_VALUE;
    private int epoch = ShareGroupHeartbeat.JOIN;
    private int failures;
    private Duration timeout = TIMEOUT;

    ShareHeartbeats(QueueConfig config, String member, Caller caller, Backoff backoff, QueueLoop loop) {
        this.config = config;
        this.member = member;
        this.caller = caller;
        this.backoff = backoff;
        this.loop = loop;
    }

    /** Makes {@link #run} leave the group and return. */
    void leave() {
        isLeaving = true;
        wakeUps.release();
    }

    /** Records that a thread has started waiting for records. */
    void receiveBegins() {
        receivers.incrementAndGet();
        if (!isSubscribed) {
            wakeUps.release();
        }
    }

    void receiveEnds() {
        lastReceive = System.nanoTime();
        receivers.decrementAndGet();
    }

    @Override
    public void run() {
        try {
            while (!isLeaving) {
                var _ = wakeUps.tryAcquire(beat(), TimeUnit.NANOSECONDS);
                wakeUps.drainPermits();
            }
            caller.ask(request(ShareGroupHeartbeat.LEAVE, Optional.empty()), Deadline.in(TIMEOUT));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nothing else references this thread
        } catch (RequestException | OperationTimeoutException e) {
            return; // the coordinator removes the member after the session timeout
        }
    }

    /** Returns the nanoseconds until the next heartbeat. */
    private long beat() {
        boolean joins = epoch == ShareGroupHeartbeat.JOIN;
        boolean subscribes = joins || wantsRecords();
        Optional<List<String>> topics = joins || subscribes != isSubscribed
                ? Optional.of(subscribes ? config.topics() : List.of())
                : Optional.empty();
        isSubscribed = subscribes;
        try {
            ShareGroupHeartbeat.Result result = caller.askOnce(request(epoch, topics), timeout);
            epoch = result.memberEpoch();
            failures = 0;
            timeout = TIMEOUT;
            loop.heartbeatAnswered(result.assignment());
            intervalNanos = Deadline.nanosOf(result.heartbeatInterval());
            // A thread that began to wait just before the subscription ended has sent no wake-up.
            return !subscribes && wantsRecords() ? 0 : intervalNanos;
        } catch (RequestException e) {
            if (e.code() == ErrorCode.TIMEOUT && timeout.compareTo(MAX_TIMEOUT) < 0) {
                timeout = timeout.multipliedBy(2);
            }
            // A lost response may have contained an assignment, and a joining member is always sent its assignment.
            epoch = ShareGroupHeartbeat.JOIN;
            isSubscribed = true; // joining subscribes, so no receiver has to cut the pause short
            if (e.code() != ErrorCode.UNKNOWN_MEMBER && e.code() != ErrorCode.FENCED_MEMBER_EPOCH) {
                loop.heartbeatFailed(e);
            }
            return backoff.nanosAfter(++failures);
        }
    }

    private boolean wantsRecords() {
        return receivers.get() > 0 || System.nanoTime() - lastReceive < intervalNanos;
    }

    private ShareGroupHeartbeat request(int memberEpoch, Optional<List<String>> topics) {
        return new ShareGroupHeartbeat(config.group(), member, memberEpoch, topics, Optional.empty());
    }
}
