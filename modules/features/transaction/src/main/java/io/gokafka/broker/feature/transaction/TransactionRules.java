package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.common.request.HoldCommits;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The permissions that transaction requests need: first on the transactional ID, then on the transaction's topics and groups. */
final class TransactionRules {
    private TransactionRules() {}

    static void addTo(FeatureRules rules) {
        rules.add(
                FindTransactionCoordinator.class,
                (r, who) -> describes(who, r.transactionalId()).ask(r));
        rules.add(JoinTransaction.class, (r, who) -> join(r, writes(who, r.transactionalId())));
        rules.add(
                EndTransaction.class,
                (r, who) -> writes(who, r.transactionalId()).ask(r));
        rules.add(DescribeTransaction.class, (r, who) -> describe(r, describes(who, r.transactionalId())));
        rules.add(HoldCommits.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(ListTransactions.class, TransactionRules::list);
        rules.add(
                WriteMarkers.class,
                (r, who) -> who.changes(
                                who.either(Right.cluster(Operation.CLUSTER_ACTION), Right.cluster(Operation.ALTER)),
                                r.markers().stream().map(TransactionRules::auditLine))
                        .ask(r));
    }

    private static String auditLine(WriteMarkers.Marker marker) {
        return (marker.commits() ? "commit" : "abort") + " the transaction of producer "
                + marker.producer().id() + ", epoch " + marker.producer().epoch() + ", in "
                + Changes.partition(marker.partition());
    }

    private static Caller writes(Caller who, String transactionalId) {
        return who.needs(Right.transaction(Operation.WRITE, transactionalId));
    }

    private static Caller describes(Caller who, String transactionalId) {
        return who.needs(Right.transaction(Operation.DESCRIBE, transactionalId));
    }

    /** Partitions are added atomically. */
    private static CompletableFuture<JoinTransaction.Result> join(JoinTransaction request, Caller who) {
        request.group().ifPresent(group -> who.needs(Right.group(Operation.READ, group)));
        Map<TopicPartition, Failure> rejected = who.check(Operation.WRITE, request.partitions());
        if (rejected.isEmpty()) {
            return who.ask(request);
        }
        if (request.verifyOnly()) { // a partition without a failure would count as verified
            throw rejected.values().iterator().next().toException();
        }
        return CompletableFuture.completedFuture(new JoinTransaction.Result(0, rejected));
    }

    private static CompletableFuture<DescribeTransaction.Result> describe(DescribeTransaction request, Caller who) {
        return who.ask(request)
                .thenApply(found -> new DescribeTransaction.Result(
                        found.producer(),
                        found.state(),
                        found.timeout(),
                        found.started(),
                        who.visible(found.partitions())));
    }

    private static CompletableFuture<ListTransactions.Result> list(ListTransactions request, Caller who) {
        return who.ask(request)
                .thenApply(found -> new ListTransactions.Result(
                        found.transactions().stream()
                                .filter(each -> who.has(Right.transaction(Operation.DESCRIBE, each.transactionalId())))
                                .toList(),
                        who.has(Right.cluster(Operation.DESCRIBE)) ? found.omitted() : 0));
    }
}
