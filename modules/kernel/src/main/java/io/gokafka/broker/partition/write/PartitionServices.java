package io.gokafka.broker.partition.write;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.partition.replica.Background;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.partition.state.TableBudget;
import io.gokafka.broker.tier.TieredReads;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The broker services that partitions depend on.
 *
 * @param clock the time
 * @param reachable the brokers that are reachable now, this one included
 * @param producerExpiration how long an idle producer is remembered
 * @param background runs background tasks and timeouts
 * @param freeSpace whether the disk has space
 * @param transactions verifies transactions with their coordinators
 * @param tables bounds the tables of all partitions together
 * @param checks the features' checks of batches
 * @param gate closes topics to new records
 * @param tiers reads from tiered storage
 * @param holds makes time retention wait
 */
public record PartitionServices(
        BrokerClock clock,
        Supplier<Set<BrokerId>> reachable,
        Supplier<Duration> producerExpiration,
        Background background,
        FreeSpace freeSpace,
        TransactionCheck transactions,
        TableBudget tables,

        AppendCheck checks,
        AppendGate gate,
        TieredReads tiers,
        RetentionHolds holds) {
    /** Without features. */
    public PartitionServices(
            InstantSource clock,
            Supplier<Set<BrokerId>> reachable,
            Duration producerExpiration,
            Background background,
            FreeSpace freeSpace,
            TransactionCheck transactions,
            TableBudget tables) {
        this(
                BrokerClock.of(clock),
                reachable,
                () -> producerExpiration,
                background,
                freeSpace,
                transactions,
                tables,
                AppendCheck.NONE,
                AppendGate.OPEN,
                TieredReads.NONE,
                RetentionHolds.NONE);
    }

    /** Without a bound for the tables of all partitions together. */
    public PartitionServices(
            InstantSource clock,
            Supplier<Set<BrokerId>> reachable,
            Duration producerExpiration,
            Background background,
            FreeSpace freeSpace,
            TransactionCheck transactions) {
        this(clock, reachable, producerExpiration, background, freeSpace, transactions, TableBudget.unbounded());
    }

    /** Without transactions. */
    public PartitionServices(
            InstantSource clock,
            Supplier<Set<BrokerId>> reachable,
            Duration producerExpiration,
            Background background,
            FreeSpace freeSpace) {
        this(clock, reachable, producerExpiration, background, freeSpace, TransactionCheck.NONE);
    }

    /** On a disk that is never full. */
    public PartitionServices(
            InstantSource clock,
            Supplier<Set<BrokerId>> reachable,
            Duration producerExpiration,
            Background background) {
        this(clock, reachable, producerExpiration, background, FreeSpace.ALWAYS);
    }
}
