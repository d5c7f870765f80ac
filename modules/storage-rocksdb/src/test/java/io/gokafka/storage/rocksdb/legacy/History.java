package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.Vote;
import io.gokafka.tck.storage.Batches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The changes that produced {@code legacy-layout.zip}. The storage plugin of release 2cb38e29 ran {@link #first} and {@link #second} at
 * feature level 12, with a restart in between, so the first part is in tables and blob files and the second in the write-ahead log. Applying
 * the same changes to a shared log gives the expected result of a conversion.
 */
final class History {
    /** 30 entries of 100 kB and one record each, in three segments and two terms. */
    static final LogId LARGE = new LogId("large-0");

    static final LogId COMPACTED = new LogId("compacted-0");
    static final LogId TRIMMED = new LogId("trimmed-0");
    static final LogId REPAIRED = new LogId("repaired-0");

    private static final BrokerId NODE = new BrokerId("node1");
    private static final LogConfig SMALL_SEGMENTS = new LogConfig(400, Duration.ofDays(7));
    private static final LogConfig LARGE_SEGMENTS = new LogConfig(1 << 20, Duration.ofDays(7));

    private History() {}

    static void first(Storage storage) {
        try (ReplicaStore store = storage.open(LARGE, LARGE_SEGMENTS)) {
            for (int index = 1; index <= 30; index++) {
                append(store, Batches.ofSize(1 + index / 20, 100_000 + index));
            }
            store.votes().store(new Vote(2, Optional.of(NODE)));
        }
        try (ReplicaStore store = storage.open(COMPACTED, SMALL_SEGMENTS)) {
            fill(store, 3, 40);
            long sealed = store.log().segments().get(3).firstIndex() - 1;
            var _ = store.log()
                    .rewrite(1, sealed, batch -> Optional.of(batch).filter(_ -> batch.baseOffset() % 7 == 0));
            store.votes().store(new Vote(3, Optional.empty()));
        }
        try (ReplicaStore store = storage.open(TRIMMED, SMALL_SEGMENTS)) {
            store.log().reset(100, 1000, 5);
            fill(store, 6, 12);
            fill(store, 8, 12);
        }
        try (ReplicaStore store = storage.open(REPAIRED, SMALL_SEGMENTS)) {
            fill(store, 1, 9);
        }
        try (ReplicaStore store = storage.open(new LogId("deleted-0"), SMALL_SEGMENTS)) {
            fill(store, 1, 9);
        }
    }

    static void second(Storage storage) {
        try (ReplicaStore store = storage.open(TRIMMED, SMALL_SEGMENTS)) {
            store.snapshots().store(new Snapshot(114, 8, 1026, List.of(NODE, new BrokerId("node2")), new byte[5000]));
            store.log().dropPrefix(113);
            store.log().truncateSuffix(122);
            fill(store, 9, 3);
            store.votes().store(new Vote(9, Optional.of(new BrokerId("in-doubt.invalid"))));
        }
        var _ = storage.setAside(REPAIRED);
        try (ReplicaStore store = storage.open(REPAIRED, LARGE_SEGMENTS)) {
            for (int i = 0; i < 100; i++) { // catching up, so it has no vote
                append(store, Batches.ofSize(4, 500));
            }
        }
        try (ReplicaStore store = storage.open(new LogId("empty-0"), SMALL_SEGMENTS)) {
            store.votes().store(new Vote(4, Optional.of(new BrokerId("node3"))));
        }
        try (ReplicaStore store = storage.open(new LogId("expired-0"), SMALL_SEGMENTS)) {
            fill(store, 2, 9);
            store.log().dropPrefix(11);
        }
        storage.delete(new LogId("deleted-0"));
    }

    private static void fill(ReplicaStore store, long term, int batches) {
        append(store, Batches.control(Batches.TIME, term));
        for (int i = 0; i < batches; i++) {
            append(store, Batches.at(Batches.TIME + i, term, "first of " + i, "second of " + i));
        }
    }

    private static void append(ReplicaStore store, ByteBuffer batch) {
        store.log().append(store.log().bounds().lastIndex() + 1, List.of(batch));
        store.log().sync();
    }
}
