package io.gokafka.broker.feature.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ListTransactions.Transaction;
import io.gokafka.api.request.TransactionState;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PartialListingTest {
    private static final Transaction IDLE = new Transaction("a", 1, TransactionState.EMPTY, -1);
    private static final Transaction YOUNG = new Transaction("b", 2, TransactionState.ONGOING, 9);
    private static final Transaction OLD = new Transaction("c", 3, TransactionState.ONGOING, 5);

    private static ListTransactions.Result list(boolean openOnly, long maxBytes) {
        PartialListing listing = new PartialListing(new ListTransactions(openOnly, maxBytes));
        listing.offer(List.of(IDLE, YOUNG, OLD));
        return listing.result();
    }

    @Test
    void oldestOpenTransactionIsKeptAndTheRestIsCounted() {
        assertEquals(new ListTransactions.Result(List.of(OLD), 2), list(false, 400));
    }

    @Test
    void producersThatWereNotAskedForDoNotCountAsOmitted() {
        assertEquals(new ListTransactions.Result(List.of(OLD, YOUNG), 0), list(true, 0));
    }
}
