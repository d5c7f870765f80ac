package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ListTransactions.Transaction;
import io.gokafka.broker.feature.contract.Shortlist;
import java.util.Comparator;
import java.util.List;

/** The response to a {@link ListTransactions} that asks for only some producers. Thread-safe. */
final class PartialListing {
    private static final int PRODUCER_BYTES = 300;

    private final boolean openOnly;
    private final Shortlist<Transaction> best;

    PartialListing(ListTransactions request) {
        openOnly = request.openOnly();
        best = new Shortlist<>(
                request.maxBytes() > 0 ? request.maxBytes() : Long.MAX_VALUE,
                each -> PRODUCER_BYTES + 2L * each.transactionalId().length(),
                Comparator.comparingLong((Transaction each) -> each.started() < 0 ? Long.MAX_VALUE : each.started())
                        .thenComparing(Transaction::transactionalId));
    }

    void offer(List<Transaction> producers) {
        producers.stream().filter(each -> !openOnly || each.started() >= 0).forEach(best::offer);
    }

    ListTransactions.Result result() {
        Shortlist.Selection<Transaction> chosen = best.selection();
        return new ListTransactions.Result(chosen.items(), chosen.omitted());
    }
}
