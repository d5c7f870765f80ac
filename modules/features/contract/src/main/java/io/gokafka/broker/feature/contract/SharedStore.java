package io.gokafka.broker.feature.contract;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's {@code object-store}, which backups and tiered storage share. Provided by the backups feature.
 *
 * <p>Threading: thread-safe; methods that declare {@link InterruptedException} block. They throw {@link ObjectStoreException}.
 */
public interface SharedStore {
    /** Who owns the store. */
    enum Owner {
        /** The store belongs to this cluster. */
        THIS_CLUSTER,
        /** The store belongs to this cluster as it was before a recovery. Nothing in it may be deleted. */
        BEFORE_RECOVERY
    }

    /** Whether this broker has a store. If not, the other methods fail. */
    boolean exists();

    /** The store, which stays open while the broker runs. */
    ObjectStore objects() throws InterruptedException;

    /** Requests that the store's identity be checked at least this often. Call during startup. */
    void checkEvery(Duration interval);

    /** The problem found by this broker's last store check, and what to do about it. */
    Optional<String> problem();

    /**
     * Claims the store if it is unclaimed. Fails if this broker may not write to it: it is the wrong store or was emptied, not all brokers
     * see it, or a second copy of the cluster is running.
     */
    Owner claim() throws InterruptedException;

    /** Rereads the store's identity, and fails like {@link #claim}. Success shows that the preceding calls reached the right store. */
    void confirm() throws InterruptedException;

    /**
     * Whether all deletion is waiting for an operator, after a recovery or a second copy of the cluster. Fails for a wrong or emptied
     * store.
     */
    boolean isHeld() throws InterruptedException;

    /**
     * Whether, according to this broker's metadata, the store is missing tiered records that are gone from disk, and no operator has
     * accepted the loss.
     */
    boolean isPartlyLost();

    /** Sets {@link #isPartlyLost} for all brokers. Call on the metadata leader. */
    void setPartlyLost(boolean isLost) throws InterruptedException;

    /** Clears {@link #isHeld}, and returns whether the store was held. Call on the metadata leader. */
    boolean takeOver() throws InterruptedException;

    /**
     * Given objects that no partition will list again, deletes those that no backup references. Waits for a running backup, and deletes
     * nothing while an earlier leader may be finishing a backup or a second copy of the cluster may still appear. Call on the metadata
     * leader; fails with {@code NOT_LEADER} once its term has ended.
     *
     * @return the number of objects deleted
     */
    int deleteUnneeded(List<String> keys, long term) throws InterruptedException;
}
