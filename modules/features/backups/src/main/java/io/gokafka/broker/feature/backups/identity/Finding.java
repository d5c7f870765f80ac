package io.gokafka.broker.feature.backups.identity;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import java.util.Optional;

/**
 * Compares a store's claim with what the cluster's metadata records. Pure.
 *
 * @param cluster this cluster's full ID
 * @param url this broker's setting
 * @param known the store recorded in the metadata
 * @param needsObjects whether the cluster may need objects from the store that it used before
 */
record Finding(String cluster, String url, Claim claim, Optional<StoreSet> known, boolean needsObjects) {
    private static final String FIND_THE_STORE =
            " Writes and deletions are suspended. Mount the directory, fix object-store, or copy in all objects from the correct store. If the correct store is permanently lost, or this one has reappeared after a claim, run 'gokafka object-store claim'";

    /** How the store relates to this cluster. */
    enum Kind {
        /** The store has no owner, and may be claimed. */
        FREE,
        OWN,
        /** The store is the cluster's own, with a stamp that is ahead of this broker's metadata. */
        AHEAD,
        BEFORE_RECOVERY,
        /** The store has no owner, although the cluster expects its objects here. */
        EMPTY,
        DAMAGED,
        OTHER_STORE,
        OTHER_RECOVERY,
        OTHER_CLUSTER
    }

    Kind kind() {
        if (!(claim instanceof Claim.Of owner)) {
            return needsObjects
                            || known.filter(store -> store.url().equals(url)).isPresent()
                    ? Kind.EMPTY
                    : Kind.FREE;
        }
        if (!isSameFamily(cluster, owner.cluster())) {
            return Kind.OTHER_CLUSTER;
        }
        if (owner.isDamaged()) {
            return Kind.DAMAGED;
        }
        if (known.isPresent() && needsObjects && !isKnownStore()) {
            return Kind.OTHER_STORE;
        }
        // Once this cluster has stamped the store, a cluster with a different recovery history is just another second
        // copy.
        boolean hasStamped = isKnownStore() && known.orElseThrow().cluster().equals(cluster);
        if (!owner.cluster().equals(cluster) && !hasStamped) {
            return ClusterGeneration.of(cluster).replaces(ClusterGeneration.of(owner.cluster()))
                    ? Kind.BEFORE_RECOVERY
                    : Kind.OTHER_RECOVERY;
        }
        return claim.stamp().filter(stamp -> stamp.isAheadOf(known)).isPresent() ? Kind.AHEAD : Kind.OWN;
    }

    /** Whether two full cluster IDs differ only in their recoveries, if at all. */
    static boolean isSameFamily(String one, String other) {
        return ClusterGeneration.of(one)
                .publicId()
                .equals(ClusterGeneration.of(other).publicId());
    }

    boolean isKnownStore() {
        return known.isPresent()
                && known.map(StoreSet::store).equals(claim.stamp().map(Stamp::store));
    }

    /** What the metadata allows in this store. */
    StoreSet.Use use() {
        return known.filter(_ -> isKnownStore()).map(StoreSet::use).orElse(StoreSet.Use.EXCLUSIVE);
    }

    /** Whether deletion is waiting for an operator. */
    boolean isHeld() {
        return kind() == Kind.BEFORE_RECOVERY || kind() == Kind.AHEAD || use() != StoreSet.Use.EXCLUSIVE;
    }

    /** Why this is the wrong store, and what to do about it. */
    Optional<String> problem() {
        return switch (kind()) {
            case FREE, OWN, AHEAD, BEFORE_RECOVERY -> Optional.empty();
            case EMPTY ->
                Optional.of(url + " is empty or is missing this cluster's 'identity' and 'cluster' objects."
                        + FIND_THE_STORE);
            case OTHER_STORE ->
                Optional.of(
                        url + " is not the object store that holds this cluster's tiered records." + FIND_THE_STORE);
            case DAMAGED ->
                Optional.of(
                        "the 'identity' object in " + url
                                + " is damaged, so writes and deletions are suspended. If object-store is correct, run 'gokafka object-store claim'");
            case OTHER_RECOVERY ->
                Optional.of(
                        url
                                + " belongs to another recovery of this cluster. If that recovery's brokers are permanently stopped, run 'gokafka object-store claim'");
            case OTHER_CLUSTER ->
                Optional.of(
                        url
                                + " belongs to another cluster: use a different prefix in object-store. 'gokafka backups restore --from' can still read the old one");
        };
    }

    /** Throws {@link ObjectStoreException} if this is the wrong store. */
    void requireRightStore() {
        problem().ifPresent(text -> {
            throw ObjectStoreException.refused(text);
        });
    }

    String sharedSentence() {
        return "a second copy of this cluster has written to " + url
                + ", or this cluster's disks were rolled back. Uploads and deletions are suspended while the second copy may be running. Stop the unwanted copy, then run 'gokafka tiering resume-deletion' on the remaining one";
    }

    String heldSentence() {
        return kind() == Kind.BEFORE_RECOVERY
                ? url
                        + " was claimed by this cluster before its recovery. If you have tiered topics, keep the prefix and run 'gokafka tiering resume-deletion'. Otherwise use a new prefix in object-store; 'gokafka backups restore --from' can still read the old one"
                : "deletion is suspended in " + url
                        + " because a second copy of this cluster may need the objects. Once you are sure that no other copy will use this store again, run 'gokafka tiering resume-deletion'";
    }
}
