package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.check.ClientHistory;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Writes to several partitions in each transaction. */
public final class LedgerWriter extends TransactionalApplication {
    private static final long LONGEST_THOUGHT_MILLIS = 1_500;

    private final List<TopicPartition> partitions;

    /** The name is the transactional id. */
    public LedgerWriter(
            String name,
            Library library,
            Dialer dialer,
            ClientHistory history,
            Duration timeout,
            List<TopicPartition> partitions) {
        super(name, library, dialer, history, timeout);
        this.partitions = partitions;
    }

    @Override
    boolean step() throws InterruptedException {
        return transact((client, transaction) -> {
            int first = chance.below(partitions.size());
            for (int i = 0; i < 2; i++) {
                TopicPartition partition = partitions.get((first + i) % partitions.size());
                client.send(
                        partition,
                        Stream.generate(() -> transaction.write(partition))
                                .limit(1 + chance.below(2))
                                .toList());
            }
            if (blunders(2)) {
                Thread.sleep(Duration.ofMillis(chance.between(0, LONGEST_THOUGHT_MILLIS)));
            }
        });
    }
}
