package io.gokafka.broker.feature.prefix;

import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.peer.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The metadata leader sends a broker the latest totals by prefix, and the broker responds with the sizes of the partitions that it leads.
 */
final class SizeExchange {
    static final PeerRequest<Map<String, PrefixSize>, Map<PartitionKey, Long>> REQUEST = new PeerRequest<>(
            "prefix.sizes",
            new PeerRequest.Codec<>(SizeExchange::writeSums, SizeExchange::readSums),
            new PeerRequest.Codec<>(SizeExchange::writeSizes, SizeExchange::readSizes));

    private SizeExchange() {}

    private static void writeSums(Map<String, PrefixSize> sums, DataOutput out) throws IOException {
        out.writeInt(sums.size());
        for (Map.Entry<String, PrefixSize> each : sums.entrySet()) {
            out.writeUTF(each.getKey());
            out.writeLong(each.getValue().bytes());
            out.writeInt(each.getValue().unmeasured());
            out.writeBoolean(each.getValue().isWhole());
        }
    }

    private static Map<String, PrefixSize> readSums(DataInput in) throws IOException {
        Map<String, PrefixSize> sums = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            sums.put(in.readUTF(), new PrefixSize(in.readLong(), in.readInt(), in.readBoolean()));
        }
        return sums;
    }

    private static void writeSizes(Map<PartitionKey, Long> sizes, DataOutput out) throws IOException {
        out.writeInt(sizes.size());
        for (Map.Entry<PartitionKey, Long> each : sizes.entrySet()) {
            out.writeLong(each.getKey().topic().getMostSignificantBits());
            out.writeLong(each.getKey().topic().getLeastSignificantBits());
            out.writeInt(each.getKey().partition());
            out.writeLong(each.getValue());
        }
    }

    private static Map<PartitionKey, Long> readSizes(DataInput in) throws IOException {
        Map<PartitionKey, Long> sizes = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            sizes.put(new PartitionKey(new UUID(in.readLong(), in.readLong()), in.readInt()), in.readLong());
        }
        return sizes;
    }
}
