package io.gokafka.broker.feature.schema;

import static io.gokafka.broker.feature.schema.MemoryRegistry.avro;
import static io.gokafka.broker.feature.schema.MemoryRegistry.using;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.config.LineFormat;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.security.access.GuardedRequests;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.audit.AuditFile;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SchemaRulesTest {
    private static final RequestContext ANN =
            new RequestContext("app", "127.0.0.1:5000", BrokerProof.NONE, () -> "ann");

    private final MemoryRegistry registry = new MemoryRegistry();

    @Test
    void anIdIsReadWithTheRightOnAnyOfItsSubjects() {
        int shared = registry.register("hidden", avro("Shared")).id();
        registry.register("own", avro("Shared"));
        int secret = registry.register("hidden", avro("Shared", "secret=")).id();
        Requests guarded = guarded(allow(Operation.READ, "own"));

        DescribeSchema.Result found =
                Await.result(guarded.submit(new DescribeSchema(shared, DescribeSchema.Detail.CONFIRMED_VERSIONS), ANN));
        assertEquals(
                List.of("own"),
                found.versions().stream().map(SchemaVersion::subject).toList());
        assertFalse(denied(guarded, new DescribeSchema(secret)).contains("hidden"));
        denied(guarded, new DescribeSchemaVersion("hidden", 1, false));
    }

    @Test
    void aReferenceNeedsTheRightToReadItsSubject() {
        registry.register("Part", avro("Part"));
        SchemaDefinition schema = using("Order", "Part", 1);
        Requests guarded = guarded(allow(Operation.ALL, "own"));

        denied(guarded, new RegisterSchema("own", schema));
        denied(guarded, new CheckSchema("own", schema, 0, false));
        assertTrue(Await.result(guarded(allow(Operation.WRITE, "own"), allow(Operation.READ, "Part"))
                        .submit(new RegisterSchema("own", schema), ANN))
                .created());
    }

    @Test
    void rightsOnSubjectsDoNotReachTheWholeRegistry() {
        Requests guarded = guarded(allow(Operation.ALL, "*"));
        Await.result(guarded.submit(new AlterSchemaMode("own", Optional.of(SchemaMode.IMPORT), false), ANN));

        assertEquals(
                ErrorCode.CLUSTER_DENIED,
                failure(guarded, new RegisterSchema("own", avro("A"), false, Integer.MAX_VALUE, 1))
                        .code());
        assertEquals(
                ErrorCode.CLUSTER_DENIED,
                failure(guarded, new AlterSchemaMode(SchemaSettings.REGISTRY, Optional.of(SchemaMode.READONLY), false))
                        .code());
    }

    @Test
    void aListingNamesNoHiddenSubjectNotEvenAsItsPosition() {
        registry.takesSnapshots = false;
        IntStream.range(0, 2001).forEach(i -> registry.register("hidden" + i, new SchemaDefinition("AVRO", "\"int\"")));
        registry.register("a-own", avro("A"));
        registry.register("z-own", avro("A"));
        Requests guarded = guarded(allow(Operation.READ, "a-*"), allow(Operation.DESCRIBE, "z-*"));

        ListSubjects.Result first = Await.result(guarded.submit(new ListSubjects("", false, ""), ANN));
        assertEquals(Optional.of("a-own"), first.next());
        ListSubjects.Result second = Await.result(guarded.submit(new ListSubjects("", false, "a-own"), ANN));
        assertEquals(
                List.of("z-own"),
                second.subjects().stream().map(ListSubjects.Subject::name).toList());

        ListSchemas.Result texts =
                Await.result(guarded.submit(new ListSchemas("", false, false, Optional.empty()), ANN));
        assertEquals(1, texts.entries().size());
        assertEquals(
                new ListSchemas.Result(List.of(), Optional.empty()),
                Await.result(guarded.submit(new ListSchemas("", false, false, texts.next()), ANN)));
    }

    @Test
    void anAuditedRegistrationWaitsOnlyOnceForALeader(@TempDir Path folder) {
        List<Request<?>> asked = new ArrayList<>();
        Requests leaderless = new Requests() {
            @Override
            public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                asked.add(request);
                return CompletableFuture.failedFuture(new RequestException(ErrorCode.NO_LEADER, "no leader"));
            }
        };
        try (AuditFile file = new AuditFile(folder.resolve("audit.log"), LineFormat.TEXT)) {
            Audit audit = new Audit(Optional.of(file), InstantSource.system());
            Requests guarded = guarded(leaderless, audit, allow(Operation.WRITE, "own"));

            assertEquals(
                    ErrorCode.NO_LEADER,
                    failure(guarded, new RegisterSchema("own", avro("A"))).code());
        }
        assertEquals(1, asked.size());
    }

    private static Acl allow(Operation operation, String pattern) {
        return Acl.allow("ann", operation, ResourceType.SUBJECT, pattern);
    }

    private Requests guarded(Acl... acls) {
        return guarded(registry, new Audit(Optional.empty(), InstantSource.system()), acls);
    }

    private static Requests guarded(Requests broker, Audit audit, Acl... acls) {
        List<Acl> all = List.of(acls);
        FeatureRules rules = new FeatureRules();
        SchemaRules.addTo(rules);
        Authorizer authorizer = new Authorizer(SecurityMode.REQUIRED, Set.of(), () -> all, audit);
        return new GuardedRequests(broker, broker::isOpen, authorizer, rules, TopicDirectory.EMPTY, false, _ -> false);
    }

    private static String denied(Requests guarded, Request<?> request) {
        Failure failure = failure(guarded, request);
        assertEquals(ErrorCode.SUBJECT_DENIED, failure.code(), failure.message());
        return failure.message();
    }

    private static Failure failure(Requests guarded, Request<?> request) {
        return ((RequestException) Await.failure(guarded.submit(request, ANN))).failure();
    }
}
