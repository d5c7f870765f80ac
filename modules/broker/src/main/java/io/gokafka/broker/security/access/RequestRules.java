package io.gokafka.broker.security.access;

import static io.gokafka.api.security.Operation.ALTER;
import static io.gokafka.api.security.Operation.ALTER_CONFIGS;
import static io.gokafka.api.security.Operation.CLUSTER_ACTION;
import static io.gokafka.api.security.Operation.DELETE;
import static io.gokafka.api.security.Operation.DESCRIBE;
import static io.gokafka.api.security.Operation.DESCRIBE_CONFIGS;
import static io.gokafka.api.security.Operation.READ;
import static io.gokafka.api.security.Operation.WRITE;
import static io.gokafka.api.security.Right.cluster;
import static io.gokafka.api.security.Right.group;
import static io.gokafka.api.security.Right.topic;
import static io.gokafka.api.security.Right.transaction;

import io.gokafka.api.LogId;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterLogLevels;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinCluster;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.audit.ChangeKind;
import java.util.concurrent.CompletableFuture;

/**
 * The rights that each request needs, as in Apache Kafka; {@code docs/security-reference.md} has them as a table. The switch has no default, so a new
 * kind of request does not compile until it stands here.
 */
record RequestRules(TopicRules topics, Resets resets) {
    /** Passes on what is allowed; throws {@link RequestException} when nothing is. */
    CompletableFuture<? extends Response> apply(Request<?> request, Asker who) {
        return switch (request) {
            case Produce r -> topics.produce(r, who);
            case Fetch r -> TopicRules.fetch(r, who);
            case Metadata r -> topics.metadata(r, who);
            case ListOffsets r ->
                who.needs(r.topic().equals(LogId.CLUSTER.value()) ? cluster(DESCRIBE) : topic(DESCRIBE, r.topic()))
                        .ask(r);
            case EndOfTerm r -> who.needs(topic(DESCRIBE, r.topic())).ask(r);
            case DescribeProducers r -> who.needs(topic(READ, r.topic())).ask(r);
            case CreateTopic r -> who.change(TopicRules.toCreate(r.name(), who), r);
            case DeleteTopic r -> topics.delete(r, who);
            case DeleteRecords r -> who.change(topic(DELETE, r.topic()), r);
            case CreatePartitions r -> who.change(topic(ALTER, r.topic()), r);
            case AlterTopicConfig r -> who.change(topic(ALTER_CONFIGS, r.topic()), r);
            case DescribeConfig r -> who.needs(toDescribe(r.resource())).ask(r);

            case FindCoordinator r -> who.needs(group(DESCRIBE, r.group())).ask(r);
            case JoinGroup r -> who.needs(group(READ, r.group())).ask(r);
            case SyncGroup r -> who.needs(group(READ, r.group())).ask(r);
            case ClassicHeartbeat r -> who.needs(group(READ, r.group())).ask(r);
            case LeaveGroup r ->
                who.needs(group(READ, r.group()))
                        .record(group(READ, r.group()), Changes.of(r), ChangeKind.GROUP)
                        .ask(r);
            case GroupHeartbeat r -> GroupRules.heartbeat(r, who.needs(group(READ, r.group())));
            case CommitOffsets r -> GroupRules.commit(r, who.needs(group(READ, r.group())), resets);
            case FetchOffsets r -> GroupRules.offsets(r, who.needs(group(DESCRIBE, r.group())));
            case DescribeGroup r -> GroupRules.describe(r, who.needs(group(DESCRIBE, r.group())));
            case DeleteOffsets r -> GroupRules.deleteOffsets(r, who.changes(group(DELETE, r.group()), Changes.of(r)));
            case DeleteGroup r -> who.change(group(DELETE, r.group()), r);
            case AlterGroupConfig r -> who.change(group(ALTER_CONFIGS, r.group()), r);
            case ListGroups r -> GroupRules.list(r, who);

            case InitProducer r -> TransactionRules.init(r, who);
            case FindTransactionCoordinator r ->
                who.needs(transaction(DESCRIBE, r.transactionalId())).ask(r);
            case JoinTransaction r -> TransactionRules.join(r, who.needs(transaction(WRITE, r.transactionalId())));
            case EndTransaction r ->
                who.needs(transaction(WRITE, r.transactionalId())).ask(r);
            case DescribeTransaction r ->
                TransactionRules.describe(r, who.needs(transaction(DESCRIBE, r.transactionalId())));
            case ListTransactions r -> TransactionRules.list(r, who);
            case WriteMarkers r -> who.change(who.either(cluster(CLUSTER_ACTION), cluster(ALTER)), r);

            case DescribeBroker _,
                    DescribeLogs _,
                    DescribeStatus _,
                    DescribeReplicas _,
                    ListReassignments _,
                    DescribeAcls _,
                    DescribeUsers _,
                    CheckAccess _ -> who.needs(cluster(DESCRIBE)).ask(request);
            case ListConfiguredGroups _, DescribeQuotas _ ->
                who.needs(cluster(DESCRIBE_CONFIGS)).ask(request);
            case ElectLeader r -> who.change(cluster(ALTER), r);
            case ReassignPartition r -> who.change(cluster(ALTER), r);
            case RemoveBroker r -> who.change(cluster(ALTER), r);
            case AlterQuotas r -> who.change(cluster(ALTER_CONFIGS), r);
            case AlterLogLevels r
            when r.levels().isEmpty() -> who.needs(cluster(DESCRIBE_CONFIGS)).ask(r);
            case AlterLogLevels r -> who.change(cluster(ALTER_CONFIGS), r);
            case AlterAcls r -> alter(r, who);
            case AlterUser r -> who.changeSecurity(r);
            case JoinCluster r -> who.mustBeBroker().change(cluster(CLUSTER_ACTION), r);
            case ReportLeaders _, DescribeUsage _ -> who.mustBeBroker().ask(request);
        };
    }

    /** A filter does not say which rules it removes, so these are written down afterwards. */
    private static CompletableFuture<AlterAcls.Result> alter(AlterAcls request, Asker who) {
        CompletableFuture<AlterAcls.Result> answer = who.changeSecurity(request);
        var _ = answer.thenAccept(result ->
                who.record(cluster(ALTER), result.removed().stream().map(acl -> "removed: " + acl), ChangeKind.ADMIN));
        return answer;
    }

    private static Right toDescribe(DescribeConfig.Resource resource) {
        return switch (resource) {
            case DescribeConfig.Resource.Topic(String name) -> topic(DESCRIBE_CONFIGS, name);
            case DescribeConfig.Resource.Group(String name) -> group(DESCRIBE_CONFIGS, name);
            case DescribeConfig.Resource.Broker _ -> cluster(DESCRIBE_CONFIGS);
        };
    }
}
