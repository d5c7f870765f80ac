package io.gokafka.tck.consensus;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.storage.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Records a replica's notifications, and whether they followed the rules of {@link ReplicaListener}. */
public final class RecordingListener implements ReplicaListener {
    private final List<Role> roles = new CopyOnWriteArrayList<>();
    private final List<Snapshot> snapshots = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final AtomicInteger inside = new AtomicInteger();
    private final Set<BrokerId> unfit = ConcurrentHashMap.newKeySet();
    private volatile boolean isBusy;
    private volatile boolean hasDelayedHandBack;
    private volatile boolean full;
    private volatile boolean hasRefusedRecords;
    private volatile boolean waitsForMore;
    private volatile boolean waitsForCommits = true;
    private volatile long purgedBelow;
    private volatile boolean hasToldOfPurge;
    private volatile long commitIndex;
    private volatile long highWatermark;

    /** Creates an empty listener. */
    public RecordingListener() {}

    private void call(Runnable action) {
        if (inside.getAndIncrement() != 0) {
            violations.add("two calls at the same time");
        }
        action.run();
        inside.decrementAndGet();
    }

    @Override
    public void onRole(Role role) {
        call(() -> roles.add(role));
    }

    @Override
    public void onCommit(long newCommitIndex, long newHighWatermark) {
        call(() -> {
            if (newCommitIndex < commitIndex || newHighWatermark < highWatermark) {
                violations.add("commit went back from " + commitIndex + " to " + newCommitIndex);
            }
            commitIndex = newCommitIndex;
            highWatermark = newHighWatermark;
        });
    }

    @Override
    public void onSnapshot(Snapshot snapshot) {
        call(() -> snapshots.add(snapshot));
    }

    @Override
    public boolean waitsForMoreThanMajority() {
        return waitsForMore;
    }

    /** From now on the broker waits for more replicas than a commit needs. */
    public void waitForMoreThanMajority() {
        waitsForMore = true;
    }

    @Override
    public boolean waitsForCommits() {
        return waitsForCommits;
    }

    /** Sets whether proposers wait for commits, which they do initially. */
    public void waitForCommits(boolean waits) {
        waitsForCommits = waits;
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        if (full) {
            hasRefusedRecords = true;
            return false;
        }
        return true;
    }

    boolean hasRefusedRecords() {
        return hasRefusedRecords;
    }

    /** Sets whether the broker is out of room for records. */
    public void setFull(boolean now) {
        full = now;
    }

    @Override
    public boolean isFitToLead(BrokerId voter) {
        return !unfit.contains(voter);
    }

    @Override
    public boolean isReadyToHandBack() {
        if (isBusy) {
            hasDelayedHandBack = true;
            return false;
        }
        return true;
    }

    void setBusy(boolean busy) {
        isBusy = busy;
    }

    boolean hasDelayedHandBack() {
        return hasDelayedHandBack;
    }

    void markUnfit(BrokerId voter) {
        unfit.add(voter);
    }

    @Override
    public long purgedBelow() {
        hasToldOfPurge = true;
        return purgedBelow;
    }

    void purgeBelow(long offset) {
        purgedBelow = offset;
    }

    boolean hasToldOfPurge() {
        return hasToldOfPurge;
    }

    @Override
    public void onFailure(Throwable fault) {
        call(() -> failures.add(fault));
    }

    /** The reported roles, in order. */
    public List<Role> roles() {
        return roles;
    }

    /** The snapshots that the replica received from a leader. */
    public List<Snapshot> snapshots() {
        return snapshots;
    }

    /** Why the replica has failed. */
    public List<Throwable> failures() {
        return failures;
    }

    /** The notifications that broke the rules. */
    public List<String> violations() {
        return violations;
    }

    /** The last reported commit index. */
    public long commitIndex() {
        return commitIndex;
    }

    /** The last reported high watermark. */
    public long highWatermark() {
        return highWatermark;
    }
}
