package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecordCodec;
import io.gokafka.broker.metadata.RecordKind;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The members according to the metadata log, including uncommitted entries. After a crash, a broker applies its log only once a leader
 * tells it the commit index, so until then it finds its peers' addresses here. Do not base any other decision on them.
 */
public final class LoggedBrokers {
    private static final int READ_BYTES = 1 << 20;

    private LoggedBrokers() {}

    /**
     * Scans the unapplied part of the log, which is a few megabytes at most.
     *
     * @throws RuntimeException if the log changes concurrently or is corrupt
     */
    public static List<BrokerRegistered> of(ClusterMetadata metadata) {
        Map<BrokerId, BrokerRegistered> brokers = new HashMap<>();
        metadata.image().brokers().forEach(broker -> brokers.put(broker.id(), broker));
        PartitionLog log = metadata.replica().log();
        long last = log.bounds().lastIndex();
        long next = Math.max(log.bounds().firstIndex(), metadata.latest().index() + 1);
        while (next <= last) {
            EntryRun entries = EntryVerifier.read(log, next, last, READ_BYTES);
            for (RecordBatch batch : entries.batches()) {
                if (!batch.isControl()) {
                    batch.records().forEach(record -> note(record, brokers));
                }
            }
            next = entries.isEmpty() ? last + 1 : entries.nextIndex();
        }
        return List.copyOf(brokers.values());
    }

    private static void note(Record record, Map<BrokerId, BrokerRegistered> brokers) {
        byte[] key = RecordKind.BROKER_REGISTERED.key();
        byte[] value = record.value();
        if (Arrays.equals(key, record.key())
                && value != null
                && ClusterRecordCodec.decode(key, value) instanceof BrokerRegistered broker) {
            brokers.put(broker.id(), broker);
        }
    }
}
