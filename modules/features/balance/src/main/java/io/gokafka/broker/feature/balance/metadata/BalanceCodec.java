package io.gokafka.broker.feature.balance.metadata;

import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord.BalanceSet;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord.PinsSet;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.metadata.MetadataPart.Kind;
import io.gokafka.broker.state.FeatureLevel;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Encodes {@link BalanceRecord}s: the fields in order, with a length before each list. */
final class BalanceCodec {
    private static final Kind BALANCE_SET = new Kind(20, 1, FeatureLevel.BASE);
    private static final Kind PINS_SET = new Kind(21, 1, FeatureLevel.BASE);

    static final Map<Kind, MetadataPart.Reader> READERS = Map.of(
            BALANCE_SET, BalanceCodec::readBalance,
            PINS_SET, BalanceCodec::readPins);

    private BalanceCodec() {}

    static Kind write(BalanceRecord record, DataOutputStream out) throws IOException {
        return switch (record) {
            case BalanceSet r -> {
                out.writeBoolean(r.isPaused());
                yield BALANCE_SET;
            }
            case PinsSet r -> {
                out.writeLong(r.topic().getMostSignificantBits());
                out.writeLong(r.topic().getLeastSignificantBits());
                out.writeInt(r.partitions().size());
                for (int partition : r.partitions()) {
                    out.writeInt(partition);
                }
                out.writeBoolean(r.isPinned());
                yield PINS_SET;
            }
        };
    }

    private static BalanceSet readBalance(DataInputStream in) throws IOException {
        return new BalanceSet(in.readBoolean());
    }

    private static PinsSet readPins(DataInputStream in) throws IOException {
        UUID topic = new UUID(in.readLong(), in.readLong());
        int count = StoredInput.count(in);
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(in.readInt());
        }
        return new PinsSet(topic, partitions, in.readBoolean());
    }
}
