package io.gokafka.simulation.cluster;

import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A prefix that is at its limits of bytes and partitions during all faults. No restart, election or new disk may open the prefix. */
final class FullPrefix {
    private static final String PREFIX = "full.";
    private static final String TOPIC = PREFIX + "orders";
    private static final int MAX_BYTES = 20_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final Operator operator;
    private boolean isWanted = true;
    private long refusals;

    FullPrefix(Cluster cluster, Operator operator) {
        this.cluster = cluster;
        this.operator = operator;
    }

    /** How many requests a limit has refused. */
    long refusals() {
        return refusals;
    }

    /** Fills the prefix, and then keeps asking for more. */
    Thread begin() throws InterruptedException {
        operator.createTopic(TOPIC, 1, Map.of("retention.ms", "-1"));
        var _ = operator.answer(write(MAX_BYTES));
        var _ = operator.answer(new AlterPrefixLimits(
                PREFIX,
                Map.of(PrefixLimit.MAX_BYTES, (long) MAX_BYTES, PrefixLimit.MAX_PARTITIONS, 1L),
                List.of(),
                false));
        for (Machine machine : cluster.machines(Machine.Duty.MEMBER)) {
            BrokersRun.await(() -> whyNotFull(machine));
        }
        return cluster.operator().start(TOPIC, () -> {
            while (isWanted) {
                mustFail(write(1));
                mustFail(new CreatePartitions(TOPIC, 2, List.of(), false));
                Thread.sleep(Duration.ofSeconds(1));
            }
        });
    }

    /** After a deletion, the prefix takes records again. */
    void end(Thread asking) throws InterruptedException {
        isWanted = false;
        asking.join();
        var _ = operator.answer(new DeleteRecords(TOPIC, 0, DeleteRecords.HIGH_WATERMARK, TIMEOUT));
        var _ = operator.answer(write(1));
    }

    private Optional<String> whyNotFull(Machine machine) throws InterruptedException {
        try {
            List<DescribePrefixLimits.Prefix> all =
                    operator.ask(machine, new DescribePrefixLimits()).prefixes();
            return all.stream().anyMatch(DescribePrefixLimits.Prefix::isFull)
                    ? Optional.empty()
                    : Optional.of(machine + " has " + all);
        } catch (RequestException e) {
            return Optional.of(machine + " tells no limits: " + e.getMessage());
        }
    }

    private void mustFail(Request<?> request) throws InterruptedException {
        try {
            var _ = operator.askLeader(TOPIC, 0, request);
            throw new Violation("a full prefix has taken " + request);
        } catch (RequestException e) {
            refusals += e.code() == ErrorCode.STATE_LIMIT_REACHED ? 1 : 0;
            Story.tell(() -> TOPIC + ": " + e.code());
        }
    }

    private static Produce write(int bytes) {
        return new Produce(TOPIC, 0, Acks.ALL, RecordBatchBuilder.single(0, null, new byte[bytes], List.of()), TIMEOUT);
    }
}
