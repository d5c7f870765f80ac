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
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.DescribeBrokerConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.DescribeNewTopicConfig;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.DescribeRevocations;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RecoverPartition;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.audit.ChangeKind;
import io.gokafka.common.request.ContactBroker;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.common.request.ImportState;
import io.gokafka.common.request.JoinCluster;
import java.util.concurrent.CompletableFuture;

/**
 * The permissions that the kernel's requests need, as in Apache Kafka. {@code docs/reference/security.md} lists them in a table. Features
 * provide the rules for their own requests.
 */
record RequestRules(TopicRules topics, FeatureRules features) {
    /** Forwards what is allowed, and throws {@link RequestException} if nothing is. */
    CompletableFuture<? extends Response> apply(Request<?> request, Caller who) {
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

            case InitProducer r -> init(r, who);
            case DescribeBroker _,
                    DescribeLogs _,
                    DescribeReplicas _,
                    ListReassignments _,
                    DescribeAcls _,
                    DescribeRevocations _,
                    DescribeUsers _,
                    CheckAccess _ -> who.needs(cluster(DESCRIBE)).ask(request);
            case DescribeNewTopicConfig r ->
                who.needs(topic(DESCRIBE_CONFIGS, r.topic())).ask(request);
            case DescribeQuotas _, DescribeBrokerConfig _, DescribeThrottles _ ->
                who.needs(cluster(DESCRIBE_CONFIGS)).ask(request);
            case ElectLeader r -> who.change(cluster(ALTER), r);
            case RecoverPartition r -> who.change(cluster(ALTER), r);
            case ReassignPartition r -> who.change(cluster(ALTER), r);
            case AlterReplicationFactor r -> who.change(cluster(ALTER), r);
            case MoveReplicas r -> who.change(cluster(ALTER), r);
            case RaiseFeatureLevel r -> who.change(cluster(ALTER), r);
            case RemoveBroker r -> who.change(cluster(ALTER), r);
            case AlterQuotas r -> who.change(cluster(ALTER_CONFIGS), r);
            case AlterBrokerConfig r -> who.change(cluster(ALTER_CONFIGS), r);
            case AlterThrottle r -> who.change(cluster(ALTER_CONFIGS), r);
            case AlterAcls r -> alter(r, who);
            case AlterUser r -> who.changeSecurity(r, Changes.of(r));
            case JoinCluster r -> who.mustBeBroker().change(cluster(CLUSTER_ACTION), r);
            case DescribeFounding _, ContactBroker _, DescribeLeaders _, InternalCall _ ->
                who.mustBeBroker().ask(request);
            case ReportLeaders r -> who.mustBeBroker().ask(r);
            case ImportState r -> who.mustBeBroker().ask(r);
            case ExportState r -> who.ask(r); // each feature checks the permissions for its own state
            default -> features.apply(request, who);
        };
    }

    private static CompletableFuture<InitProducer.Result> init(InitProducer request, Caller who) {
        if (request.transactional().isPresent()) {
            return who.needs(transaction(WRITE, request.transactional().get().id()))
                    .ask(request);
        }
        Right onCluster = cluster(Operation.IDEMPOTENT_WRITE);
        if (!who.has(onCluster) && !who.authorizer().writesSomeTopic(who.client())) {
            throw who.refusal(
                    onCluster,
                    "the user does not have write permission on any topic; an administrator can grant it with 'gokafka acls allow'");
        }
        return who.ask(request);
    }

    /** A filter does not say which ACLs it removes, so they are audited afterward. */
    private static CompletableFuture<AlterAcls.Result> alter(AlterAcls request, Caller who) {
        CompletableFuture<AlterAcls.Result> answer = who.changeSecurity(request, Changes.of(request));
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
