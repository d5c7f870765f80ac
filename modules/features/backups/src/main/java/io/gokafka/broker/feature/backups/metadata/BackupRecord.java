package io.gokafka.broker.feature.backups.metadata;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A metadata record of the backups feature. */
public sealed interface BackupRecord extends ClusterRecord.OfFeature {
    @Override
    default MetadataPart.Kind writeTo(DataOutputStream out) throws IOException {
        return BackupsCodec.write(this, out);
    }

    /**
     * The backups that were requested, and their outcomes.
     *
     * @param askedTicket counts backup requests
     * @param fullTicket the last request for a full backup
     * @param answeredTicket the backups for all requests up to this one have finished
     * @param goodTicket the last good backup started after all requests up to this one
     * @param store the URL of the store that the next three components refer to
     * @param problem why the last backup failed; empty if it succeeded
     * @param failedAt when the last backup failed, in epoch milliseconds
     */
    record BackupsSet(
            long askedTicket,
            long fullTicket,
            long answeredTicket,
            long goodTicket,
            String store,
            Optional<Backup> last,
            String problem,
            long failedAt)
            implements BackupRecord {
        /** Before the first backup. */
        public static final BackupsSet NONE = new BackupsSet(0, 0, 0, 0, "", Optional.empty(), "", 0);
    }

    /**
     * The cluster's current or last restore. While it runs, it owns each of its topics through a {@link ClusterRecord.CopySet}.
     *
     * @param request names the backup by its ID
     * @param notes how the result differs from the backup
     * @param replaced the existing topics that the running restore replaces; clients cannot use topics with these names
     * @param skipped the offsets that the running restore skips
     */
    record RestoreSet(
            RestoreBackup request,
            DescribeBackups.Stage stage,
            List<String> notes,
            Set<String> replaced,
            List<SkippedOffsets> skipped)
            implements BackupRecord {
        public RestoreSet {
            notes = List.copyOf(notes);
            replaced = Set.copyOf(replaced);
            skipped = List.copyOf(skipped);
        }

        /** A restore that replaces and skips nothing, or that has ended. */
        public RestoreSet(RestoreBackup request, DescribeBackups.Stage stage, List<String> notes) {
            this(request, stage, notes, Set.of(), List.of());
        }
    }

    /**
     * The cluster's object store and its latest stamp. A leader commits each stamp before writing it to the store.
     *
     * @param store the store's ID, which a copy of the store shares
     * @param cluster the full ID of the cluster that made the stamp
     * @param url where the leader found the store
     * @param number increases with each stamp
     * @param token chosen at random by the leader, so that two copies of a cluster make different stamps
     * @param checkMillis the longest interval between store checks in any copy of the cluster that may be running
     * @param isPartlyLost whether the store is missing tiered records that are gone from disk, and no operator has accepted the loss
     */
    record StoreSet(
            UUID store,
            String cluster,
            String url,
            long number,
            UUID token,
            long checkMillis,
            Use use,
            boolean isPartlyLost)
            implements BackupRecord {
        /** What the cluster may do in its store. */
        public enum Use {
            /** No other copy of the cluster is known, so the cluster writes and deletes. */
            EXCLUSIVE,
            /** Another copy of the cluster may be running, so the cluster only reads. */
            SHARED,
            /** Another copy of the cluster may need the objects, so the cluster writes but does not delete. */
            HELD
        }

        /** The same stamp with a different state. */
        public StoreSet with(long newCheckMillis, Use newUse, boolean isNowPartlyLost) {
            return new StoreSet(store, cluster, url, number, token, newCheckMillis, newUse, isNowPartlyLost);
        }
    }
}
