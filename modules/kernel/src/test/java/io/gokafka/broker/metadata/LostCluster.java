package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import java.util.List;
import java.util.UUID;

/**
 * The metadata of five brokers at feature level 6, for tests of a recovery. The topic {@code t} has five partitions: 0 is led by a, 1 by c, 2
 * has no replica on a or b, 3 is being moved to a, and 4 is on a, b and c. All leaders are of term 3.
 */
public final class LostCluster {
    public static final List<BrokerId> BROKERS = Records.ids("a", "b", "c", "d", "e");
    public static final long TERM = 3;
    public static final long NEXT_PRODUCER_ID = 5_000;

    private static final UUID TOPIC = Records.uuid(100);

    private LostCluster() {}

    public static UUID directory(BrokerId broker) {
        return Records.uuid(BROKERS.indexOf(broker) + 1);
    }

    public static ClusterImage image() {
        return Records.image(records());
    }

    /** All records as one entry of the log. */
    public static RecordBatch entry(long time) {
        RecordBatchBuilder builder = new RecordBatchBuilder(1024);
        for (ClusterRecord record : records()) {
            StateRecord encoded = ClusterRecordCodec.encode(record);
            builder.append(time, encoded.key(), encoded.value(), List.of());
        }
        return builder.build();
    }

    private static ClusterRecord[] records() {
        return new ClusterRecord[] {
            Records.draining("a", 1),
            Records.broker("b", 2),
            Records.broker("c", 3),
            Records.broker("d", 4),
            Records.broker("e", 5),
            new ClusterRecord.LevelRaised(new FeatureLevel(6)),
            new ClusterRecord.SecretSet(new ClusterSecret(new byte[32])),
            new ClusterRecord.ProducerIdsTaken(NEXT_PRODUCER_ID),
            Records.topic(
                    "t",
                    100,
                    3,
                    Records.ids("a", "c", "d"),
                    Records.ids("c", "a", "d"),
                    Records.ids("c", "d", "e"),
                    Records.ids("c", "d", "e"),
                    Records.ids("c", "a", "b")),
            new ClusterRecord.ReplicasMoved(TOPIC, 3, Records.ids("c", "d", "a"), 3, Records.ids("c", "d", "e")),
            led(0, "a"),
            led(1, "c"),
            led(2, "c"),
            led(3, "c"),
            led(4, "c")
        };
    }

    private static ClusterRecord led(int partition, String broker) {
        return new ClusterRecord.LeaderChanged(TOPIC, partition, Records.id(broker), TERM);
    }
}
