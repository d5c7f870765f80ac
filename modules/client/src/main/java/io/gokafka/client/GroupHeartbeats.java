package io.gokafka.client;

import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Optional;

/** Keeps a member in its group. It has its own thread, so that an application can take its time between polls. */
final class GroupHeartbeats implements Runnable {
    /** Shorter than the session timeout, so that a heartbeat to a dead coordinator leaves time for one to its successor. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(3);

    private final GroupMembership membership;
    private final Caller caller;
    private final Backoff backoff;
    private final Duration timeout;
    private long interval;

    GroupHeartbeats(GroupMembership membership, Caller caller, Backoff backoff, Duration requestTimeout) {
        this.membership = membership;
        this.caller = caller;
        this.backoff = backoff;
        this.timeout = requestTimeout.compareTo(MAX_TIMEOUT) < 0 ? requestTimeout : MAX_TIMEOUT;
    }

    @Override
    public void run() {
        try {
            long wait = 0;
            int failures = 0;
            while (true) {
                Optional<GroupMembership.Beat> beat = membership.awaitBeat(wait);
                if (beat.isEmpty()) {
                    return;
                }
                failures = send(beat.get()) ? 0 : failures + 1;
                wait = failures == 0 ? interval : backoff.nanosAfter(failures);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nothing else references this thread
        }
    }

    private boolean send(GroupMembership.Beat beat) {
        try {
            GroupHeartbeat.Result result = caller.askOnce(beat.request(), timeout);
            interval = Deadline.nanosOf(result.heartbeatInterval());
            membership.answered(beat, result);
            return true;
        } catch (RequestException e) {
            membership.failed(e);
            return false;
        }
    }
}
