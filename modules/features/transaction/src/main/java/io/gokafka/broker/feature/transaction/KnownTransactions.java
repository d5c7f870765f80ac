package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.feature.contract.TransactionOutcomes;
import io.gokafka.broker.feature.transaction.CompleteListing.Listed;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.peer.Peers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Queries all coordinators about transactions. There is no result unless every one responds.
 *
 * <p>Threading: thread-safe; blocks.
 */
public final class KnownTransactions implements HangingTransactions.Coordinators, TransactionOutcomes {

    private static final System.Logger LOG = System.getLogger(KnownTransactions.class.getName());

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<ClusterImage> image;
    private final Peers peers;

    /** Queries the brokers that lead partitions of {@code __transaction_state} according to the metadata. */
    public KnownTransactions(Supplier<ClusterImage> image, Peers peers) {
        this.image = image;
        this.peers = peers;
    }

    @Override
    public Optional<Map<Long, Set<TopicPartition>>> of(Set<Long> producers) throws InterruptedException {
        try {
            CompleteListing listing = CompleteListing.ask(image.get(), peers, ATTEMPT_TIMEOUT);
            Set<TopicPartition> ofFormerIds = committingUnderFormerIds(listing);
            Map<Long, Set<TopicPartition>> known = new HashMap<>();
            for (long producer : producers) {
                Optional<Listed> listed = listing.producer(producer);
                known.put(
                        producer,
                        listed.isPresent() ? Set.copyOf(describe(listed.get()).partitions()) : ofFormerIds);
            }
            return Optional.of(known);
        } catch (RequestException e) {
            return unanswered(e);
        }
    }

    @Override
    public Optional<Map<Transaction, Fate>> fates(Map<Transaction, Set<TopicPartition>> transactions)
            throws InterruptedException {
        try {
            CompleteListing listing = CompleteListing.ask(image.get(), peers, ATTEMPT_TIMEOUT);
            Set<TopicPartition> ofFormerIds = committingUnderFormerIds(listing);
            Map<Transaction, Fate> fates = new HashMap<>();
            for (var each : transactions.entrySet()) {
                Optional<Listed> listed = listing.producer(each.getKey().producerId());
                Fate unlisted = each.getValue().stream().anyMatch(ofFormerIds::contains) ? Fate.OPEN : Fate.FORGOTTEN;
                fates.put(
                        each.getKey(),
                        listed.isPresent() ? fate(listed.get(), each.getKey(), each.getValue()) : unlisted);
            }
            return Optional.of(fates);
        } catch (RequestException e) {
            return unanswered(e);
        }
    }

    /**
     * A description lacks the transaction's number, so a second request fetches it. Numbers only increase, and the transaction in question
     * began before the first request, so the description is of that transaction if the second response has its number.
     */
    private Fate fate(Listed listed, Transaction transaction, Set<TopicPartition> partitions)
            throws InterruptedException {
        DescribeTransaction.Result last = describe(listed);
        JoinTransaction verify = new JoinTransaction(
                listed.transaction().transactionalId(),
                last.producer(),
                List.copyOf(partitions),
                Optional.empty(),
                true);
        long number;
        try {
            number = peers.ask(listed.coordinator(), verify, ATTEMPT_TIMEOUT).number();
        } catch (RequestException e) {
            return Fate.OPEN; // for example while a transaction is ending; the other producers are still checked
        }
        if (number != transaction.number()) {
            return Fate.FORGOTTEN;
        }
        return switch (last.state()) {
            case ONGOING, COMMITTING, ABORTING -> Fate.OPEN;
            case COMMITTED -> Fate.COMMITTED;
            case ABORTED -> Fate.ABORTED;
            case EMPTY -> Fate.FORGOTTEN; // a new instance of the producer has started
        };
    }

    /**
     * The partitions of commits that may be in progress under an unlisted ID. A producer that has exhausted its epochs is listed with a new
     * ID and epoch 0 as soon as it commits, while the partitions still know the old ID.
     */
    private Set<TopicPartition> committingUnderFormerIds(CompleteListing listing) throws InterruptedException {
        Set<TopicPartition> partitions = new HashSet<>();
        for (Listed listed : listing.all()) {
            if (listed.transaction().state() == TransactionState.COMMITTING) {
                DescribeTransaction.Result described = describe(listed);
                if (described.producer().epoch() == 0) {
                    partitions.addAll(described.partitions());
                }
            }
        }
        return partitions;
    }

    private DescribeTransaction.Result describe(Listed listed) throws InterruptedException {
        return peers.ask(
                listed.coordinator(),
                new DescribeTransaction(listed.transaction().transactionalId()),
                ATTEMPT_TIMEOUT);
    }

    private static <T> Optional<T> unanswered(RequestException why) {
        LOG.log(System.Logger.Level.DEBUG, "Some transaction coordinators did not respond: {0}", why.getMessage());
        return Optional.empty();
    }
}
