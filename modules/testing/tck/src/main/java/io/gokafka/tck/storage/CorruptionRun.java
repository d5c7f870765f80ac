package io.gokafka.tck.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.faultydisk.Corruption;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.faultydisk.Killer;
import io.gokafka.faultydisk.PowerLoss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A seeded run in which a replica fsyncs entries and votes, loses power, and then has some of the fsynced bytes corrupted. The replica must
 * not come back with less than it had while passing for an intact one, even if the startup that finds the corruption loses power too.
 */
final class CorruptionRun {
    /** How the replica has come back. */
    enum Outcome {
        INTACT,
        /** Its vote is marked as in doubt, or is gone. */
        IN_DOUBT,
        /** It reports the corruption. */
        DETECTED
    }

    private final StorageProvider provider;
    private final Settings settings;
    private final Runnable atEndOfProcess;
    private final Path data;
    private final Path journal;
    private final Random random;
    private final ManualClock clock = new ManualClock();

    private Vote vote = Vote.NONE;
    private Replica acknowledged = Replica.NEW;

    /** @param root an empty directory */
    CorruptionRun(StorageProvider provider, Settings settings, Runnable atEndOfProcess, Path root, long seed)
            throws IOException {
        this.provider = provider;
        this.settings = settings;
        this.atEndOfProcess = atEndOfProcess;
        this.data = Files.createDirectory(root.resolve("data"));
        this.journal = root.resolve("journal");
        this.random = new Random(seed);
    }

    /** @throws AssertionError if the replica has silently lost something */
    Outcome run() throws IOException {
        Corruption corruption = write();
        var _ = PowerLoss.loseAll(journal);
        String what = corruption.apply(random, random.nextInt(4) == 0);
        try {
            if (random.nextBoolean()) {
                startAndLosePower();
            }
            return check(what);
        } catch (CorruptLogException e) {
            return Outcome.DETECTED;
        }
    }

    /** Returns a corruption of the last round's writes. */
    private Corruption write() throws IOException {
        Killer killer = new Killer(Integer.MAX_VALUE);
        try (FaultyDisk disk = disk(killer)) {
            ReplicaStore store = open(disk).open(StorageFixture.LOG, LogConfig.DEFAULT);
            vote(store);
            for (int rounds = random.nextInt(6); rounds > 0; rounds--) {
                round(store);
            }
            Corruption corruption = Corruption.ofLaterWrites(data);
            round(store);
            acknowledged = Replica.of(store);
            killer.kill();
            return corruption;
        } finally {
            atEndOfProcess.run();
        }
    }

    private void round(ReplicaStore store) {
        if (random.nextInt(5) == 0) {
            vote(store);
            return;
        }
        PartitionLog log = store.log();
        for (int batches = 1 + random.nextInt(3); batches > 0; batches--) {
            // Engines fsync small and large writes in different ways.
            ByteBuffer batch = Batches.ofSize(vote.term(), random.nextInt(random.nextInt(4) == 0 ? 60_000 : 900));
            log.append(log.bounds().lastIndex() + 1, List.of(batch));
        }
        var _ = log.sync();
    }

    private void vote(ReplicaStore store) {
        vote = new Vote(vote.term() + 1, Optional.of(new BrokerId("node1")));
        store.votes().store(vote);
    }

    private void startAndLosePower() throws IOException {
        Killer killer = new Killer(random.nextInt(60));
        try (FaultyDisk disk = disk(killer)) {
            var _ = open(disk).open(StorageFixture.LOG, LogConfig.DEFAULT);
            killer.kill();
        } catch (RuntimeException | Killer.Killed e) {
            if (!PowerLossRun.wasKilled(e)) {
                throw e;
            }
        } finally {
            atEndOfProcess.run();
        }
        var _ = PowerLoss.apply(journal, random.nextLong());
    }

    private Outcome check(String corruption) throws IOException {
        try (FaultyDisk disk = FaultyDisk.open(data, FaultyDisk.Options.NONE.withoutSyncs());
                Storage storage = open(disk)) {
            ReplicaStore store = storage.open(StorageFixture.LOG, LogConfig.DEFAULT);
            Vote found = store.votes().load();
            if (found.isInDoubt() || found.equals(Vote.NONE)) {
                return Outcome.IN_DOUBT;
            }
            // A batch's checksum does not cover its term. Consensus rejects a log that is ahead of its vote.
            if (store.log().bounds().lastTerm() > found.term()) {
                return Outcome.DETECTED;
            }
            for (long index = 1; index <= store.log().bounds().lastIndex(); index++) {
                var _ = EntryVerifier.read(store.log(), index, index, Integer.MAX_VALUE); // as replication does
            }
            acknowledged.differsFrom(Replica.of(store)).ifPresent(difference -> {
                throw new AssertionError("after " + corruption + ", the replica seems intact, but " + difference);
            });
            return Outcome.INTACT;
        }
    }

    private FaultyDisk disk(Killer killer) throws IOException {
        return FaultyDisk.open(
                data,
                FaultyDisk.Options.NONE.withJournal(journal).withoutSyncs().withSteps(killer));
    }

    private Storage open(FaultyDisk disk) {
        return provider.open(new StorageContext(disk.root(), settings, clock));
    }
}
