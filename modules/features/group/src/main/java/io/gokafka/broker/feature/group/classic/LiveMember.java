package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SyncGroup;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A classic member as its coordinator sees it. Confined to the state's thread. */
final class LiveMember {
    /** As in Kafka, how long a member that does not know its ID yet waits for its first generation. */
    private static final Duration FIRST_JOIN_TIMEOUT = Duration.ofMinutes(5);

    final String id;
    private ClassicMember about;
    private long sessionEnds;

    /** Whether the member is not part of any generation yet, and so cannot have sent heartbeats. */
    private boolean isNew;

    /** Whether the member is in the current generation but has not requested its assignment. */
    private boolean owesSync;

    private @Nullable CompletableFuture<JoinGroup.Result> joining;
    private @Nullable CompletableFuture<SyncGroup.Result> syncing;

    private LiveMember(String id, ClassicMember about, boolean isNew, long sessionEnds) {
        this.id = id;
        this.about = about;
        this.isNew = isNew;
        this.sessionEnds = sessionEnds;
    }

    /** A member that is joining for the first time. */
    static LiveMember joining(String id, ClassicMember about, ClassicClock times) {
        return new LiveMember(id, about, true, times.in(FIRST_JOIN_TIMEOUT));
    }

    /** An existing member, with a fresh session. */
    static LiveMember known(String id, ClassicMember about, ClassicClock times) {
        return new LiveMember(id, about, false, times.in(about.sessionTimeout()));
    }

    ClassicMember about() {
        return about;
    }

    void becomes(ClassicMember changed) {
        about = changed;
    }

    boolean isStatic() {
        return about.instanceId().isPresent();
    }

    boolean isJoining() {
        return joining != null;
    }

    boolean owesSync() {
        return owesSync;
    }

    void owesSync(boolean owes) {
        owesSync = owes;
    }

    /** Restarts the session timeout. */
    void renewSession(ClassicClock times) {
        if (!isNew) {
            sessionEnds = times.in(about.sessionTimeout());
        }
    }

    /** A member that is waiting for a response need not send heartbeats, but the wait for its first generation is limited. */
    boolean isSilent(ClassicClock times) {
        return hasSessionEnd() && times.isPast(sessionEnds);
    }

    boolean hasSessionEnd() {
        return isNew || (joining == null && syncing == null);
    }

    long sessionEnds() {
        return sessionEnds;
    }

    /** Parks a join until the next generation. A second join replaces the first, which the member has abandoned. */
    CompletableFuture<JoinGroup.Result> waitForGeneration(String group) {
        failJoin(ClassicGroupErrors.rebalancing(group));
        joining = new CompletableFuture<>();
        return joining;
    }

    CompletableFuture<SyncGroup.Result> waitForAssignment(String group) {
        failSync(ClassicGroupErrors.rebalancing(group));
        syncing = new CompletableFuture<>();
        return syncing;
    }

    /** Completes the member's join. */
    void joined(JoinGroup.Joined response, ClassicClock times) {
        CompletableFuture<JoinGroup.Result> waiting = joining;
        joining = null;
        if (waiting != null) {
            isNew = false;
            owesSync = true;
            renewSession(times);
            waiting.complete(response);
        }
    }

    /** Completes the member's sync. */
    void synced(SyncGroup.Result response, ClassicClock times) {
        CompletableFuture<SyncGroup.Result> waiting = syncing;
        syncing = null;
        if (waiting != null) {
            renewSession(times);
            waiting.complete(response);
        }
    }

    void failSync(RequestException why, ClassicClock times) {
        if (syncing != null) {
            renewSession(times);
        }
        failSync(why);
    }

    /** Fails the member's waiting requests. */
    void fail(RequestException why) {
        failJoin(why);
        failSync(why);
    }

    private void failJoin(RequestException why) {
        CompletableFuture<JoinGroup.Result> waiting = joining;
        joining = null;
        if (waiting != null) {
            waiting.completeExceptionally(why);
        }
    }

    private void failSync(RequestException why) {
        CompletableFuture<SyncGroup.Result> waiting = syncing;
        syncing = null;
        if (waiting != null) {
            waiting.completeExceptionally(why);
        }
    }
}
