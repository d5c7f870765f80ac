package io.gokafka.broker.partition.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.partition.read.DeliveryDelay;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.common.storage.ForwardingPartitionLog;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.tck.storage.Batches;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NonWaitingLogTest {
    private static final LogId LOG = new LogId("topic-0");

    @Test
    void aReadOfUnindexedRecordsIsRetriableAndStopsNoReplica() {
        ReplicaStore store = new MemoryDisk().open().open(LOG, LogConfig.DEFAULT);
        store.log().append(1, List.of(Batches.at(1000, 1, "value")));
        PartitionLog unindexed = new ForwardingPartitionLog(store.log()) {
            @Override
            public Optional<EntryPosition> entryAtOffset(long offset) {
                if (IndexWaits.areRefused()) {
                    throw new NotIndexedException("not yet");
                }
                return super.entryAtOffset(offset);
            }

            @Override
            public Optional<EntryPosition> entryAtTime(long timestamp) {
                throw new NotIndexedException("not yet");
            }
        };
        try (Replica replica = Replica.create(LOG, SimpleReplicaStore.withLog(store, unindexed))) {
            replica.onCommit(1, 1);
            PartitionReader reader = new PartitionReader(replica);

            assertEquals(
                    ErrorCode.NO_LEADER,
                    assertThrows(RequestException.class, () -> reader.read(0, 1))
                            .code());
            assertEquals(Optional.empty(), replica.fault());
            assertEquals(1, reader.offset(new ListOffsets.Query.Earliest()).term());
            assertTrue(replica.waitingLog().entryAtOffset(0).isPresent());

            DeliveryDelay delay = new DeliveryDelay(replica, () -> 0, InstantSource.fixed(Instant.ofEpochMilli(5000)));
            delay.set(1);
            assertEquals(0, delay.within(1));
            assertEquals(
                    ErrorCode.NO_LEADER,
                    assertThrows(RequestException.class, () -> delay.exactlyWithin(1))
                            .code());
        }
    }
}
