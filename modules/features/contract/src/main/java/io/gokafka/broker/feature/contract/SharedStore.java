package io.gokafka.broker.feature.contract;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import java.util.List;

/**
 * The brokers' {@code object-store}, which backups and tiered storage share. The feature backups provides this.
 *
 * <p>Threading: safe for use by several threads; all methods but {@link #exists} block. Errors: {@link ObjectStoreException}.
 */
public interface SharedStore {
    /** To whom the store belongs. */
    enum Owner {
        /** The store belongs to this cluster. */
        THIS_CLUSTER,
        /** The store belongs to this cluster before a recovery. Nothing may be deleted in the store. */
        BEFORE_RECOVERY
    }

    /** Whether this broker has a store. The other methods fail otherwise. */
    boolean exists();

    /** The store, which stays open while the broker runs. */
    ObjectStore objects() throws InterruptedException;

    /** Makes a free store this cluster's. Fails for the store of another cluster, where nothing may be written. */
    Owner claim() throws InterruptedException;

    /** Takes the store over from this cluster before its recovery. */
    void takeOver() throws InterruptedException;

    /** Fails when a reachable broker does not see what this broker writes. */
    void requireShared() throws InterruptedException;

    /**
     * Deletes the tiered objects that no backup needs, of some objects that no partition will list again. Waits for a running backup, and deletes nothing
     * while an earlier leader may be finishing a backup. For the metadata's leader; fails with {@code NOT_LEADER} once the leader's term has ended.
     *
     * @return how many objects were deleted
     */
    int deleteUnneeded(List<String> keys, long term) throws InterruptedException;
}
