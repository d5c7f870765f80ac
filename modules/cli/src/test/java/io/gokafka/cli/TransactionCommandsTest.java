package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionCommandsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final FakeCluster cluster = new FakeCluster().withTopic("orders", 1);

    @Test
    void producersAreListedWithWhatTheyAreDoing() {
        cluster.answering(
                ListTransactions.class,
                _ -> new ListTransactions.Result(
                        List.of(
                                new ListTransactions.Transaction("b", 8, TransactionState.COMMITTED, -1),
                                new ListTransactions.Transaction("a", 7, TransactionState.ONGOING, 0)),
                        0));

        String expected = """
                TRANSACTIONAL ID  PRODUCER ID  STATE      OPEN SINCE
                a                           7  ongoing    1970-01-01T00:00:00Z
                b                           8  committed  -
                """;
        assertEquals(expected, run("transactions", "list"));
        assertEquals(expected, run("kafka-transactions.sh", "list"));
    }

    @Test
    void producerIsDescribedWithItsPartitions() {
        describes(TransactionState.ONGOING);
        assertEquals("""
                Transactional ID:  billing
                Producer ID:       7
                Epoch:             3
                State:             ongoing
                Open since:        1970-01-01T00:00:00Z
                Timeout:           1m 0s

                TOPIC   PARTITION
                orders          0
                """, run("transactions", "describe", "billing"));
        assertEquals(
                "{\"transactionalId\":\"billing\",\"producer\":7,\"epoch\":3,\"state\":\"ongoing\",\"started\":0,"
                        + "\"timeoutMs\":60000,\"partitions\":[\"orders-0\"]}\n",
                run("transactions", "describe", "billing", "--output", "json"));
    }

    @Test
    void transactionOfAProducerIsAbortedByTakingOver() {
        describes(TransactionState.ONGOING);
        assertTrue(run("transactions", "abort", "billing").startsWith("aborted the transaction of billing; "));
        assertEquals(
                List.of(new InitProducer(Optional.of(
                        new InitProducer.Transactional("billing", Duration.ofMinutes(1), Optional.empty())))),
                cluster.asked(InitProducer.class));
        describes(TransactionState.COMMITTED);
        assertTrue(run("transactions", "abort", "billing").startsWith("billing had no open transaction; "));
    }

    @Test
    void transactionThatHangsIsAbortedWhereItBegins() {
        cluster.answering(
                DescribeProducers.class,
                _ -> new DescribeProducers.Result(List.of(
                        new DescribeProducers.Producer(6, (short) 0, 0, 0, -1, -1),
                        new DescribeProducers.Producer(7, (short) 3, 0, 0, 5, 17))));
        cluster.answering(WriteMarkers.class, _ -> new WriteMarkers.Result(List.of(Optional.empty())));

        String where = "transactions abort --topic orders --partition 0 --start-offset ";
        assertEquals("aborted the transaction starting at offset 17 in orders-0\n", run((where + "17").split(" ")));
        assertEquals(
                List.of(new WriteMarkers(List.of(new WriteMarkers.Marker(
                        ORDERS, Optional.empty(), new ProducerIdentity(7, (short) 3), false, 5, 0)))),
                cluster.asked(WriteMarkers.class));
        Shell.Result refused = new Shell(cluster).run((where + "16").split(" "));
        assertEquals("gokafka: no open transaction starts at offset 16 of orders-0\n", refused.err());
        assertEquals(1, refused.code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "transactions abort",
                "transactions abort billing --topic orders",
                "transactions abort --topic orders --partition 0"
            })
    void abortSaysWhatIsMissing(String command) {
        Shell.Result result = new Shell(cluster).run(command.split(" "));
        assertEquals(2, result.code());
        assertTrue(result.err().contains("--start-offset"), result.err());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--isolation read_committed",
                "--isolation read-committed",
                "--isolation-level read_committed",
                "--read-committed"
            })
    void committedRecordsAreAskedForAsWithOtherTools(String flags) {
        new Shell(cluster).input("a\n").run("produce", "orders", "0");
        assertEquals("a\n", run(("consume orders " + flags).split(" ")));
        assertEquals(
                Isolation.READ_COMMITTED, cluster.asked(Fetch.class).getLast().isolation());
    }

    private void describes(TransactionState state) {
        cluster.answering(
                DescribeTransaction.class,
                _ -> new DescribeTransaction.Result(
                        new ProducerIdentity(7, (short) 3), state, Duration.ofMinutes(1), 0, List.of(ORDERS)));
    }

    private String run(String... args) {
        Shell.Result result = new Shell(cluster).run(args);
        assertEquals(0, result.code(), result.err());
        return result.out();
    }
}
