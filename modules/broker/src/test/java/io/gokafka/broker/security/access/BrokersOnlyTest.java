package io.gokafka.broker.security.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.fake.BuiltInRules;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.common.request.RequestTypes;
import io.gokafka.tck.transport.TransportContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** New requests between brokers stay out of the exported API, where each request is a promise. */
final class BrokersOnlyTest {
    private static final String ADVICE = "define a request between brokers as a PeerRequest in its own module";

    /** The requests between brokers that the API still has: the envelope, and two whose types the public responses share. */
    private static final Set<Class<?>> IN_API = Set.of(InternalCall.class, DescribeUsage.class, ReportLeaders.class);

    private static final Set<String> BETWEEN_BROKERS = Stream.concat(IN_API.stream(), RequestTypes.INTERNAL.stream())
            .map(Class::getSimpleName)
            .collect(Collectors.toCollection(TreeSet::new));

    private record Login(String user, boolean isBroker) implements Session {}

    private static final RequestContext ADMIN = RequestContext.LOCAL.with(new Login("admin", false));
    private static final RequestContext BROKER = RequestContext.LOCAL.with(new Login("node1", true));

    /** {@link GuardedRequestsTest} sees to it that the samples have every kind of request. */
    @Test
    void aUserWithAllRightsMaySendEveryNewRequest() {
        Requests guarded = guarded(new Requests() {
            @Override
            public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                return new CompletableFuture<>();
            }
        });

        Set<String> forBrokers = TransportContract.sampleRequests().stream()
                .filter(request -> guarded.submit(request, ADMIN).isCompletedExceptionally()
                        && !guarded.submit(request, BROKER).isCompletedExceptionally())
                .map(request -> request.getClass().getSimpleName())
                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(BETWEEN_BROKERS, forBrokers, ADVICE);
    }

    /** Finds a request between brokers whatever its rule is. */
    @Test
    void aClientSendsEveryNewRequest() throws IOException {
        String clients = sourcesOf("client") + sourcesOf("cli") + sourcesOf("transport-kafka");

        List<String> unsent = RequestTypes.ALL.stream()
                .filter(kind -> !clients.contains("import " + kind.getName() + ";"))
                .map(Class::getSimpleName)
                .filter(name -> !BETWEEN_BROKERS.contains(name))
                // Only brokers send it, but the gRPC API offers it to anyone who may describe the cluster.
                .filter(name -> !name.equals("DescribeReplicas"))
                .toList();

        assertEquals(List.of(), unsent, "add a method to the Java client, or " + ADVICE);
    }

    @Test
    void aSecuredBrokerThatStartsAnswersTheEarlyRequestsOfBrokers() {
        PeerRequest.Codec<String> nothing = PeerRequest.Codec.empty("");
        RequestRouter starting = new RequestRouter(() -> false);
        starting.addEarly(new PeerRequest<>("test.early", nothing, nothing), (_, _) -> "");
        InternalCall call = new InternalCall("test.early", new byte[0]);

        assertEquals(0, guarded(starting).submit(call, BROKER).join().data().length);
        assertTrue(guarded(starting).submit(call, ADMIN).isCompletedExceptionally());
    }

    private static String sourcesOf(String module) throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                sources.append(Files.readString(file));
            }
        }
        return sources.toString();
    }

    private static Requests guarded(Requests broker) {
        Acl[] allRights = Stream.of(ResourceType.values())
                .map(type -> Acl.allow("admin", Operation.ALL, type, "*"))
                .toArray(Acl[]::new);
        return new GuardedRequests(
                broker,
                broker::isOpen,
                AuthorizerTest.authorizer(SecurityMode.REQUIRED, allRights),
                BuiltInRules.create(),
                TopicDirectory.EMPTY,
                true,
                _ -> false);
    }
}
