package io.gokafka.client.consumer;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Keeps a member in its share group, and leaves the group at the end. Threading: {@link #run} has a thread of its own. */
final class ShareHeartbeats implements Runnable {
    /** Less than a coordinator waits for a member, so that a heartbeat to a dead coordinator leaves time for one to the next. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final QueueConfig config;
    private final String member;
    private final Caller caller;
    private final Backoff backoff;
    private final QueueLoop loop;
    private final CountDownLatch leaving = new CountDownLatch(1);
    private int epoch = ShareGroupHeartbeat.JOIN;
    private int failures;

    ShareHeartbeats(QueueConfig config, String member, Caller caller, Backoff backoff, QueueLoop loop) {
        this.config = config;
        this.member = member;
        this.caller = caller;
        this.backoff = backoff;
        this.loop = loop;
    }

    /** Makes {@link #run} leave the group and return; for any thread. */
    void leave() {
        leaving.countDown();
    }

    @Override
    public void run() {
        try {
            long pause = 0;
            while (!leaving.await(pause, TimeUnit.NANOSECONDS)) {
                pause = beat();
            }
            caller.ask(request(ShareGroupHeartbeat.LEAVE), Deadline.in(TIMEOUT));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody has a reference to this thread
        } catch (RequestException | OperationTimeoutException e) {
            return; // the coordinator removes the member after the session timeout
        }
    }

    /** Returns the nanoseconds until the next heartbeat. */
    private long beat() {
        try {
            ShareGroupHeartbeat.Result result = caller.askOnce(request(epoch), TIMEOUT);
            epoch = result.memberEpoch();
            failures = 0;
            loop.heartbeatAnswered(result.assignment());
            return Deadline.nanosOf(result.heartbeatInterval());
        } catch (RequestException e) {
            // A lost answer may have had an assignment. A member that joins is always told its assignment.
            epoch = ShareGroupHeartbeat.JOIN;
            if (e.code() != ErrorCode.UNKNOWN_MEMBER && e.code() != ErrorCode.FENCED_MEMBER_EPOCH) {
                loop.heartbeatFailed(e);
            }
            return backoff.nanosAfter(++failures);
        }
    }

    private ShareGroupHeartbeat request(int memberEpoch) {
        boolean joins = memberEpoch == ShareGroupHeartbeat.JOIN;
        return new ShareGroupHeartbeat(
                config.group(),
                member,
                memberEpoch,
                joins ? Optional.of(config.topics()) : Optional.empty(),
                Optional.empty());
    }
}
