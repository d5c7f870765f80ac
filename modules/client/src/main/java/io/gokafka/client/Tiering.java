package io.gokafka.client;

import io.gokafka.api.request.ClaimStore;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.client.cluster.Caller;
import java.util.Optional;

/**
 * Manages tiered storage, which a topic enables with {@code remote.storage.enable}. Every method blocks, and fails with {@link
 * io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * long remoteBytes(GokafkaClient client, String topic) {
 *     return client.tiering().describe(topic).partitions().stream().mapToLong(DescribeTiering.Partition::remoteBytes).sum();
 * }
 * }
 */
public final class Tiering {
    private final Caller caller;

    Tiering(Caller caller) {
        this.caller = caller;
    }

    /** The tiered partitions of a topic, or of all topics if the name is empty. Partitions whose leader does not respond are omitted. */
    public DescribeTiering.Result describe(String topic) {
        return caller.ask(new DescribeTiering(topic, true));
    }

    /** Lets the cluster delete the objects that it has retained since a recovery; see {@link ResumeTierDeletion}. */
    public ResumeTierDeletion.Result resumeDeletion() {
        return caller.askWithLongTimeout(new ResumeTierDeletion(), _ -> Optional.empty());
    }

    /** Makes the cluster adopt the brokers' object store for tiered topics and backups, replacing a store that was lost. */
    public ClaimStore.Result claimStore() {
        return caller.askWithLongTimeout(new ClaimStore(), _ -> Optional.empty());
    }
}
