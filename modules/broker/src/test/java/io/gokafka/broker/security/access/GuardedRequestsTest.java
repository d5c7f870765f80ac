package io.gokafka.broker.security.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.fake.BuiltInRules;
import io.gokafka.common.request.RequestTypes;
import io.gokafka.tck.transport.TransportContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuardedRequestsTest {
    private static final UUID HIDDEN = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");
    private static final BrokerProof PROOF = BrokerProof.of(new byte[] {1});
    private static final RequestContext ANN = new RequestContext("__broker", "10.0.0.7:5000", PROOF, () -> "ann");

    private final List<Request<?>> passed = new ArrayList<>();
    private final List<RequestContext> contexts = new ArrayList<>();

    @Test
    void userWithoutRightsReachesTheBrokerOnlyWithRequestsThatNameNothing() {
        Requests guarded = guarded(SecurityMode.REQUIRED);
        List<Request<?>> samples = TransportContract.sampleRequests();
        assertEquals(
                Set.copyOf(RequestTypes.ALL),
                Stream.concat(samples.stream(), classic()).map(Object::getClass).collect(Collectors.toSet()));
        Stream.concat(samples.stream(), classic()).forEach(request -> {
            var _ = guarded.submit(request, ANN);
        });
        for (Request<?> request : passed) {
            assertTrue(
                    switch (request) {
                        case Metadata r -> r.topics().isEmpty() && r.topicIds().isEmpty();
                        case Fetch r -> r.partitions().isEmpty();
                        case CheckPrefixLimits r ->
                            r.topics().isEmpty() && r.changes().isEmpty();
                        case DescribePrefixLimits _ -> true; // the rule filters the answer: PrefixLimitsTest
                        case ListGroups _, ListTransactions _, ListSubjects _, ListSchemas _, DescribeQueues _ -> true;
                        case DescribeSchema _ -> true; // the rule needs the subjects of the id
                        case DescribeUserUsage _ -> true; // tells only of the own user: TeamUsageIT
                        case ExportState _ -> true; // each kind checks its own rights: ExportRightsIT
                        default -> false;
                    },
                    request::toString);
        }
        assertEquals(
                Set.of(new RequestContext("__broker (a client)", ANN.remote()).with(ANN.session())),
                Set.copyOf(contexts));
    }

    /** The test above sees to it that the samples have every kind of request. */
    @Test
    void everyRequestHasARule() {
        Requests guarded = guarded(SecurityMode.REQUIRED);
        List<String> withoutRule = Stream.concat(TransportContract.sampleRequests().stream(), classic())
                .filter(request -> {
                    CompletableFuture<?> answer = guarded.submit(request, ANN);
                    return answer.isCompletedExceptionally() && refusal(answer).code() == ErrorCode.UNSUPPORTED;
                })
                .map(request -> request.getClass().getSimpleName())
                .toList();
        assertEquals(List.of(), withoutRule, "add a rule in RequestRules or in a feature");
    }

    private static Stream<Request<?>> classic() {
        return Stream.of(
                new ClassicHeartbeat("g", "m", Optional.empty(), 1),
                new JoinGroup(
                        "g", "", Optional.empty(), false, Duration.ZERO, Duration.ZERO, "consumer", List.of(), ""),
                new SyncGroup("g", "m", Optional.empty(), 1, Optional.empty(), Optional.empty(), Map.of()));
    }

    @Test
    void aLinkThatCopiesQuotasOrAclsNeedsTheRightsToChangeThem() {
        SourceContact source = new SourceContact(List.of(), Map.of());
        CreateLink plain = new CreateLink("old", source, LinkScope.ofTopics("*"), 0);
        CreateLink quotas = new CreateLink(
                "old", source, new LinkScope(List.of("*"), List.of(), List.of(), false, true, 0, false, false), 0);
        CreateLink acls = new CreateLink(
                "old", source, new LinkScope(List.of("*"), List.of(), List.of(), true, false, 0, false, false), 0);
        Requests guarded =
                guarded(SecurityMode.PREFERRED, Acl.allow("ann", Operation.ALTER, ResourceType.CLUSTER, "*"));

        assertEquals(
                ErrorCode.CLUSTER_DENIED, refusal(guarded.submit(quotas, ANN)).code());
        assertEquals(
                ErrorCode.CLUSTER_DENIED,
                refusal(guarded.submit(acls, new RequestContext("nobody", "10.0.0.7:5000")))
                        .code());
        var _ = guarded.submit(plain, ANN);
        assertEquals(List.of(plain), passed);
    }

    @Test
    void noRuleMakesABroker() {
        Requests guarded = guarded(SecurityMode.REQUIRED, Acl.allow("*", Operation.ALL, ResourceType.CLUSTER, "*"));
        assertEquals(
                ErrorCode.CLUSTER_DENIED,
                refusal(guarded.submit(new ReportLeaders(new BrokerId("node1"), List.of()), ANN))
                        .code());
    }

    @Test
    void ownNameBesideAnotherTopicsIdOpensNothingAndTellsNoName() {
        Requests guarded = guarded(SecurityMode.REQUIRED, Acl.allow("ann", Operation.ALL, ResourceType.TOPIC, "own"));
        for (Request<?> request :
                List.<Request<?>>of(produce("own", Optional.of(HIDDEN)), new DeleteTopic("own", Optional.of(HIDDEN)))) {
            Failure failure = refusal(guarded.submit(request, ANN));
            assertEquals(ErrorCode.TOPIC_DENIED, failure.code());
            assertFalse(failure.message().contains("hidden"), failure::message);
        }
    }

    @Test
    void firstUseCreatesATopicOnlyWithTheRightToCreateIt() {
        Acl write = Acl.allow("ann", Operation.WRITE, ResourceType.TOPIC, "new");
        assertEquals(
                ErrorCode.TOPIC_DENIED,
                refusal(guarded(SecurityMode.REQUIRED, write).submit(produce("new", Optional.empty()), ANN))
                        .code());
        var _ = guarded(SecurityMode.REQUIRED, write, Acl.allow("ann", Operation.CREATE, ResourceType.TOPIC, "n*"))
                .submit(produce("new", Optional.empty()), ANN);
        assertEquals(1, passed.size());
    }

    @Test
    void untilSecurityIsRequiredClientsWithoutALoginDoAllButChangeUsersAndRules() {
        Requests guarded = guarded(SecurityMode.PREFERRED);
        RequestContext anonymous = new RequestContext("__broker", "10.0.0.7:5000");
        assertEquals(
                ErrorCode.CLUSTER_DENIED,
                refusal(guarded.submit(new AlterAcls(List.of(), List.of(AclFilter.ALL)), anonymous))
                        .code());
        assertEquals(
                ErrorCode.TOPIC_DENIED,
                refusal(guarded.submit(new DeleteTopic("t"), ANN)).code());
        var _ = guarded.submit(new DeleteTopic("t"), anonymous);
        assertEquals(List.of(new DeleteTopic("t")), passed);
    }

    private static Produce produce(String topic, Optional<UUID> id) {
        RecordBatchBuilder batch = new RecordBatchBuilder(100);
        batch.append(0, null, new byte[1], List.of());
        return new Produce(topic, id, 0, Acks.ALL, batch.build(), Duration.ofSeconds(1), Optional.empty());
    }

    private static Failure refusal(CompletableFuture<?> answer) {
        return ((RequestException) answer.exceptionNow()).failure();
    }

    private Requests guarded(SecurityMode mode, Acl... rules) {
        Requests broker = new Requests() {
            @Override
            public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                passed.add(request);
                contexts.add(context);
                return new CompletableFuture<>();
            }
        };
        TopicDirectory topics = new TopicDirectory() {
            @Override
            public Optional<TopicDirectory.Topic> find(String name) {
                return Optional.empty();
            }

            @Override
            public Optional<TopicDirectory.Topic> find(UUID id) {
                return Optional.of(new TopicDirectory.Topic("hidden", id, 1));
            }
        };
        return new GuardedRequests(
                broker,
                broker::isOpen,
                AuthorizerTest.authorizer(mode, rules),
                BuiltInRules.create(),
                topics,
                true,
                context -> context.proof().equals(PROOF));
    }
}
