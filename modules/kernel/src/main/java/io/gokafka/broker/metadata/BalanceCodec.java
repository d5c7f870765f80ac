package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.metadata.ClusterRecord.BalanceRecord;
import io.gokafka.broker.metadata.ClusterRecord.BalanceSet;
import io.gokafka.broker.metadata.ClusterRecord.DrainSet;
import io.gokafka.broker.metadata.ClusterRecord.LossSet;
import io.gokafka.broker.metadata.ClusterRecord.PinsSet;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The values of the {@link BalanceRecord}s, in the format of {@link ClusterRecordCodec}. */
final class BalanceCodec {
    private BalanceCodec() {}

    static RecordKind write(BalanceRecord record, DataOutputStream out) throws IOException {
        return switch (record) {
            case BalanceSet r -> {
                out.writeBoolean(r.isPaused());
                yield RecordKind.BALANCE_SET;
            }
            case PinsSet r -> {
                out.writeLong(r.topic().getMostSignificantBits());
                out.writeLong(r.topic().getLeastSignificantBits());
                out.writeInt(r.partitions().size());
                for (int partition : r.partitions()) {
                    out.writeInt(partition);
                }
                out.writeBoolean(r.isPinned());
                yield RecordKind.PINS_SET;
            }
            case DrainSet r -> {
                out.writeUTF(r.broker().value());
                out.writeBoolean(r.isDrained());
                yield RecordKind.DRAIN_SET;
            }
            case LossSet r -> {
                out.writeUTF(r.broker().value());
                out.writeBoolean(r.isLost());
                yield RecordKind.LOSS_SET;
            }
        };
    }

    static BalanceSet readBalance(DataInputStream in) throws IOException {
        return new BalanceSet(in.readBoolean());
    }

    static PinsSet readPins(DataInputStream in) throws IOException {
        UUID topic = new UUID(in.readLong(), in.readLong());
        int count = StoredInput.count(in);
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(in.readInt());
        }
        return new PinsSet(topic, partitions, in.readBoolean());
    }

    static DrainSet readDrain(DataInputStream in) throws IOException {
        return new DrainSet(new BrokerId(in.readUTF()), in.readBoolean());
    }

    static LossSet readLoss(DataInputStream in) throws IOException {
        return new LossSet(new BrokerId(in.readUTF()), in.readBoolean());
    }
}
