package io.gokafka.broker.security.access;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The rules for producer ids, and for the topics and groups in transactions. */
final class TransactionRules {
    private TransactionRules() {}

    static CompletableFuture<InitProducer.Result> init(InitProducer request, Asker who) {
        if (request.transactional().isPresent()) {
            return who.needs(Right.transaction(
                            Operation.WRITE, request.transactional().get().id()))
                    .ask(request);
        }
        Right onCluster = Right.cluster(Operation.IDEMPOTENT_WRITE);
        if (!who.has(onCluster) && !who.authorizer().writesSomeTopic(who.client())) {
            throw who.refusal(
                    onCluster,
                    "the user has the right write on no topic; an administrator gives it by 'gokafka acls allow'");
        }
        return who.ask(request);
    }

    /** Partitions join together or not at all. */
    static CompletableFuture<JoinTransaction.Result> join(JoinTransaction request, Asker who) {
        request.group().ifPresent(group -> who.needs(Right.group(Operation.READ, group)));
        Map<TopicPartition, Failure> refused = who.check(Operation.WRITE, request.partitions());
        if (refused.isEmpty()) {
            return who.ask(request);
        }
        if (request.verifyOnly()) { // a partition without a failure would count as verified
            throw refused.values().iterator().next().toException();
        }
        return CompletableFuture.completedFuture(new JoinTransaction.Result(0, refused));
    }

    static CompletableFuture<DescribeTransaction.Result> describe(DescribeTransaction request, Asker who) {
        return who.ask(request)
                .thenApply(found -> new DescribeTransaction.Result(
                        found.producer(),
                        found.state(),
                        found.timeout(),
                        found.started(),
                        GroupRules.visible(found.partitions(), who)));
    }

    static CompletableFuture<ListTransactions.Result> list(ListTransactions request, Asker who) {
        return who.ask(request)
                .thenApply(found -> new ListTransactions.Result(found.transactions().stream()
                        .filter(each -> who.has(Right.transaction(Operation.DESCRIBE, each.transactionalId())))
                        .toList()));
    }
}
