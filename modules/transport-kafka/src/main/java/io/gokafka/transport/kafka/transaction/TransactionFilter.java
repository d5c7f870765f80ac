package io.gokafka.transport.kafka.transaction;

import io.gokafka.api.request.ListTransactions.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.ListTransactionsRequestData;

/**
 * Which transactions a client wants to be listed: those that fit all that it names.
 *
 * @param states in one of these states, as Kafka spells them; empty: in any
 * @param producers of one of these producers; empty: of any
 * @param before open, and begun before this time, in milliseconds since 1970; empty: no matter when
 * @param ids of a transactional id that the pattern matches; empty: of any
 */
record TransactionFilter(Set<String> states, Set<Long> producers, Optional<Long> before, Optional<IdPattern> ids) {
    /**
     * That of a request.
     *
     * @param now the time, in milliseconds since 1970
     * @throws io.gokafka.api.request.RequestException with {@code INVALID_REGULAR_EXPRESSION}
     */
    static TransactionFilter of(ListTransactionsRequestData request, long now) {
        return new TransactionFilter(
                new HashSet<>(request.stateFilters()),
                new HashSet<>(request.producerIdFilters()),
                request.durationFilter() < 0 ? Optional.empty() : Optional.of(now - request.durationFilter()),
                Optional.ofNullable(request.transactionalIdPattern())
                        .filter(pattern -> !pattern.isEmpty())
                        .map(IdPattern::compile));
    }

    /**
     * Chooses. Takes up to some seconds with a pattern.
     *
     * @throws io.gokafka.api.request.RequestException with {@code INVALID_REGULAR_EXPRESSION} when it could take longer
     */
    List<Transaction> select(List<Transaction> all) {
        List<Transaction> fitting = all.stream().filter(this::fits).toList();
        return ids.map(pattern -> pattern.select(fitting)).orElse(fitting);
    }

    private boolean fits(Transaction transaction) {
        return (states.isEmpty() || states.contains(TransactionStates.of(transaction.state())))
                && (producers.isEmpty() || producers.contains(transaction.producerId()))
                && before.filter(time -> transaction.started() < 0 || transaction.started() >= time)
                        .isEmpty();
    }
}
