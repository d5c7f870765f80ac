package io.gokafka.transport.kafka.transaction;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.Requests;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Lists the transactional producers that this broker coordinates. */
final class ListTransactionsApi extends AbstractApi<ListTransactionsRequestData> {
    private final Requests requests;
    private final LongSupplier clock;

    /**
     * @param clock the current time, in milliseconds since the epoch
     */
    ListTransactionsApi(Requests requests, LongSupplier clock) {
        super(ApiKeys.LIST_TRANSACTIONS, 0, 2);
        this.requests = requests;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<ListTransactionsResponseData> answer(ListTransactionsRequestData request, Call call) {
        return Answers.map(
                Answers.attempt(() -> list(request, call)),
                answer -> answer,
                failure -> failure.code() == ErrorCode.UNSUPPORTED
                        ? withUnknownStates(request) // transactions are not supported yet, so the list is empty
                        : withUnknownStates(request)
                                .setErrorCode(error(failure.code()).code()));
    }

    private CompletableFuture<ListTransactionsResponseData> list(ListTransactionsRequestData request, Call call) {
        TransactionFilter filter = TransactionFilter.of(request, clock.getAsLong());
        // Use a separate thread, because matching can be slow and must not hold up the coordinator's thread.
        return requests.submit(new ListTransactions(), call.context())
                .thenApplyAsync(
                        found -> withUnknownStates(request)
                                .setTransactionStates(select(filter, found, call).stream()
                                        .map(ListTransactionsApi::state)
                                        .toList()),
                        Thread::startVirtualThread);
    }

    private static List<ListTransactions.Transaction> select(
            TransactionFilter filter, ListTransactions.Result found, Call call) {
        return filter.ids().isEmpty()
                ? filter.select(found.transactions())
                : CpuThreads.REQUESTS.call(
                        List.of(call.context().session().user()), () -> filter.select(found.transactions()));
    }

    /** A broker that cannot list transactions yet is still loading those that it now coordinates. Admin clients retry this error. */
    private static Errors error(ErrorCode code) {
        return code == ErrorCode.NO_LEADER ? Errors.COORDINATOR_LOAD_IN_PROGRESS : KafkaErrors.transaction(code);
    }

    private static ListTransactionsResponseData withUnknownStates(ListTransactionsRequestData request) {
        return new ListTransactionsResponseData()
                .setUnknownStateFilters(request.stateFilters().stream()
                        .filter(state -> !TransactionStates.isKnown(state))
                        .toList());
    }

    private static TransactionState state(ListTransactions.Transaction found) {
        return new TransactionState()
                .setTransactionalId(found.transactionalId())
                .setProducerId(found.producerId())
                .setTransactionState(TransactionStates.of(found.state()));
    }
}
