package io.gokafka.transport.kafka.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ListTransactions.Transaction;
import io.gokafka.api.request.TransactionState;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Wire;
import java.util.List;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ListedTransactionsTest {
    private static final long NOW = 100_000;

    private final Asked broker = TransactionSamples.broker()
            .with(
                    ListTransactions.class,
                    _ -> new ListTransactions.Result(
                            List.of(
                                    new Transaction("pay-1", 1, TransactionState.ONGOING, NOW - 5_000),
                                    new Transaction("pay-2", 2, TransactionState.COMMITTING, NOW - 9_000),
                                    new Transaction("repay-1", 3, TransactionState.ABORTED, -1)),
                            0));

    private ListTransactionsResponseData list(ListTransactionsRequestData request) {
        return Wire.call(ListTransactionsResponseData.class, new ListTransactionsApi(broker, () -> NOW), request, 2);
    }

    private static ListTransactionsRequestData request() {
        return new ListTransactionsRequestData();
    }

    private String ids(ListTransactionsRequestData request) {
        return String.join(
                " ",
                list(request).transactionStates().stream()
                        .map(ListTransactionsResponseData.TransactionState::transactionalId)
                        .toList());
    }

    @Test
    void allAreListedOrThoseThatFitEachFilter() {
        assertEquals("pay-1 pay-2 repay-1", ids(request()));
        assertEquals("pay-1 repay-1", ids(request().setStateFilters(List.of("Ongoing", "CompleteAbort"))));
        assertEquals("pay-2", ids(request().setProducerIdFilters(List.of(2L, 9L))));
        assertEquals("pay-1 pay-2", ids(request().setDurationFilter(4_999)));
        assertEquals("pay-2", ids(request().setDurationFilter(5_000)), "those that are open for longer");
        assertEquals("pay-1 pay-2", ids(request().setTransactionalIdPattern("pay-.*")), "the whole id fits");
        assertEquals("pay-1", ids(request().setTransactionalIdPattern("pay-.*").setProducerIdFilters(List.of(1L))));
        assertEquals("pay-1 pay-2 repay-1", ids(request().setTransactionalIdPattern("")));
    }

    @Test
    void unknownStatesAreToldAndFitNothing() {
        ListTransactionsResponseData answer = list(request().setStateFilters(List.of("Odd", "Dead")));

        assertEquals(List.of("Odd"), answer.unknownStateFilters());
        assertEquals(List.of(), answer.transactionStates());
    }

    @Test
    void patternThatIsNoneOrTakesTooLongIsRefused() {
        for (String pattern : List.of("(", "x".repeat(2_000), "((a{100}){100}){10}")) {
            assertEquals(
                    Errors.INVALID_REGULAR_EXPRESSION.code(),
                    list(request().setTransactionalIdPattern(pattern)).errorCode(),
                    pattern);
        }
    }

    @Test
    void clusterWithoutTransactionsHasNone() {
        broker.failing(ErrorCode.UNSUPPORTED);

        assertEquals(Errors.NONE.code(), list(request()).errorCode());
        assertEquals(Errors.TRANSACTIONAL_ID_NOT_FOUND.code(), describe().errorCode());
    }

    @Test
    void describedTransactionHasItsPartitionsByTopic() {
        DescribeTransactionsResponseData.TransactionState state = describe();

        assertEquals("t", broker.only(DescribeTransaction.class).transactionalId());
        assertEquals("Ongoing", state.transactionState());
        assertEquals(60_000, state.transactionTimeoutMs());
        assertEquals(1L << 40, state.transactionStartTimeMs());
        assertEquals(TransactionSamples.ID, state.producerId());
        assertEquals(TransactionSamples.EPOCH, state.producerEpoch());
        assertEquals(List.of(1, 0), state.topics().find("orders").partitions());
        assertEquals(List.of(0), state.topics().find("bills").partitions());
    }

    private DescribeTransactionsResponseData.TransactionState describe() {
        return Wire.call(
                        DescribeTransactionsResponseData.class,
                        new DescribeTransactionsApi(broker),
                        new DescribeTransactionsRequestData().setTransactionalIds(List.of("t")),
                        0)
                .transactionStates()
                .getFirst();
    }
}
