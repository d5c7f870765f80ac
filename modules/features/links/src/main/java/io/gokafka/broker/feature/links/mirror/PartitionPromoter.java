package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.partition.TopicLog;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Promotes partitions concurrently, each on its own virtual thread. Thread-safe. */
final class PartitionPromoter {
    private static final System.Logger LOG = System.getLogger(PartitionPromoter.class.getName());

    private final Set<TopicLog> underWay = ConcurrentHashMap.newKeySet();

    /**
     * Starts promoting a partition that this broker leads, unless that is already in progress. The caller repeats this while the partition
     * is read-only.
     */
    void promote(TopicLog partition, MirrorState status) {
        if (underWay.add(partition)) {
            Thread.ofVirtual().name("promote-" + partition.name()).start(() -> run(partition, status));
        }
    }

    private void run(TopicLog partition, MirrorState status) {
        try {
            if (partition.copy().promote()) {
                LOG.log(Level.DEBUG, "Promoted {0}", partition.name());
            }
        } catch (ConsensusException | RequestException | StorageException | InterruptedException e) {
            status.failed(e);
        } finally {
            underWay.remove(partition);
        }
    }
}
