package io.gokafka.broker.feature.balance.metadata;

import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** A metadata record of the balance feature. */
public sealed interface BalanceRecord extends ClusterRecord.OfFeature {
    @Override
    default MetadataPart.Kind writeTo(DataOutputStream out) throws IOException {
        return BalanceCodec.write(this, out);
    }

    /** An operator started or paused rebalancing and repair. */
    record BalanceSet(boolean isPaused) implements BalanceRecord {}

    /** Pins partitions so that rebalancing leaves them alone, or unpins them. */
    record PinsSet(UUID topic, List<Integer> partitions, boolean isPinned) implements BalanceRecord {
        public PinsSet {
            partitions = List.copyOf(partitions);
        }
    }
}
