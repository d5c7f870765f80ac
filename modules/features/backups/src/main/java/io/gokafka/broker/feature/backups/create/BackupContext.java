package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.identity.StoreGuard;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.PortableStates;
import java.time.InstantSource;

/** The broker services that backups and restores use. */
public record BackupContext(
        ClusterCaller cluster, PortableStates states, Archives archives, StoreGuard guard, InstantSource clock) {
    /** Whether this broker believes that it is still the metadata leader in this term. */
    boolean leadsIn(long term) {
        return cluster.leads() && cluster.term() == term;
    }

    /** Like {@link ClusterCaller#confirmedImage}, but also proves that no other broker has led since the term began. */
    ClusterImage confirmedIn(long term) throws InterruptedException {
        ClusterImage image = cluster.confirmedImage();
        requireLeadIn(term);
        return image;
    }

    void requireLeadIn(long term) {
        if (!leadsIn(term)) {
            throw new RequestException(ErrorCode.NOT_LEADER, "the metadata leader has changed");
        }
    }
}
