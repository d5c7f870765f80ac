package io.gokafka.broker.feature.backups;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ClaimStore;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.identity.StoreGuard;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.StoreChecks;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.text.Printable;
import java.util.List;

/** Handles {@link ClaimStore}. Thread-safe. */
record StoreRequests(ClusterCaller cluster, StoreGuard guard) {
    void addTo(RequestRouter router) {
        router.addBlocking(
                ClaimStore.class,
                (request, client) -> cluster.changeOnLeader(request, client, StoreChecks.STORE_TIMEOUT, _ -> claim()));
    }

    private ClaimStore.Result claim() throws InterruptedException {
        try {
            ClaimStore.Result result = guard.accept();
            if (result.isChanged()
                    && BackupsImage.of(cluster.image()).made().last().isPresent()) {
                // The last good backup may have been lost with the previous store.
                cluster.change(image ->
                        List.of(BackupSchedule.asked(BackupsImage.of(image).made(), false)));
            }
            return result;
        } catch (ObjectStoreException e) {
            throw new RequestException(
                    ErrorCode.OBJECT_STORE_FAILED, Printable.message(String.valueOf(e.getMessage())));
        }
    }
}
