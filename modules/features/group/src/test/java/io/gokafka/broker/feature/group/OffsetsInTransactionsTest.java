package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The coordinators of groups and of transactions together, on a whole broker. */
@Tag("slow")
final class OffsetsInTransactionsTest {
    private static final String ID = "payments";
    private static final TopicPartition INPUT = new TopicPartition("t", 1);

    @Test
    void offsetsOfAGroupTakeEffectWithTheTransaction(@TempDir Path folder) {
        try (WholeBrokers broker = new WholeBrokers(folder).startCluster(1)) {
            broker.retry(new CreateTopic(INPUT.topic(), 2, 1, Map.of(), false));
            broker.retry(new FindTransactionCoordinator(ID));
            InitProducer.Result granted = broker.retry(new InitProducer(
                    Optional.of(new InitProducer.Transactional(ID, Duration.ofMinutes(5), Optional.empty()))));
            ProducerIdentity producer = new ProducerIdentity(granted.producerId(), granted.producerEpoch());
            broker.retry(new FindCoordinator("readers"));
            CommitOffsets.InTransaction in = new CommitOffsets.InTransaction(new TransactionRef(ID, true), producer);
            broker.retry(new CommitOffsets(
                    "readers", Optional.empty(), Map.of(INPUT, CommittedOffset.of(7)), Optional.of(in)));
            FetchOffsets fetch = new FetchOffsets("readers", Optional.of(List.of(INPUT)));
            assertTrue(broker.retry(fetch).offsets().isEmpty());
            broker.retry(new EndTransaction(ID, producer, true, true));
            Await.until(
                    "the offset is there", () -> !broker.retry(fetch).offsets().isEmpty());
            assertEquals(
                    List.of(7L),
                    broker.retry(fetch).offsets().values().stream()
                            .map(CommittedOffset::offset)
                            .toList());
        }
    }
}
