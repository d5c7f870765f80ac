package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.FeatureRules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The permissions that registry requests need. Listings omit the subjects that the client may not see. */
final class SchemaRules {
    private SchemaRules() {}

    static void addTo(FeatureRules rules) {
        rules.add(RegisterSchema.class, SchemaRules::register);
        rules.add(
                FindSchemaVersion.class,
                (r, who) -> reads(who, r.subject(), r.schema()).ask(r));
        rules.add(
                CheckSchema.class,
                (r, who) -> reads(who, r.subject(), r.schema()).ask(r));
        rules.add(DescribeSchema.class, SchemaRules::describe);
        rules.add(DescribeSchemaVersion.class, SchemaRules::describe);
        rules.add(ListSubjects.class, SchemaRules::list);
        rules.add(ListSchemas.class, SchemaRules::list);
        rules.add(
                ListSchemaVersions.class,
                (r, who) -> who.needs(Right.subject(Operation.DESCRIBE, r.subject()))
                        .ask(r));
        rules.add(
                DeleteSubject.class,
                (r, who) -> who.change(Right.subject(Operation.DELETE, r.subject()), r, SchemaAudit.of(r)));
        rules.add(
                DeleteSchemaVersion.class,
                (r, who) -> who.change(Right.subject(Operation.DELETE, r.subject()), r, SchemaAudit.of(r)));
        rules.add(DescribeSchemaSettings.class, SchemaRules::describe);
        rules.add(
                AlterSchemaConfig.class,
                (r, who) -> who.change(onScope(Operation.ALTER_CONFIGS, r.subject()), r, SchemaAudit.of(r)));
        rules.add(
                AlterSchemaMode.class,
                (r, who) -> who.change(onScope(Operation.ALTER_CONFIGS, r.subject()), r, SchemaAudit.of(r)));
    }

    private static Right onScope(Operation operation, String subject) {
        return subject.equals(SchemaSettings.REGISTRY) ? Right.cluster(operation) : Right.subject(operation, subject);
    }

    private static Caller reads(Caller who, String subject, SchemaDefinition schema) {
        return readsReferences(who.needs(Right.subject(Operation.READ, subject)), schema);
    }

    /** Otherwise a client could read any schema by referencing it. */
    private static Caller readsReferences(Caller who, SchemaDefinition schema) {
        schema.references().stream()
                .map(SchemaDefinition.Reference::subject)
                .distinct()
                .forEach(subject -> who.needs(Right.subject(Operation.READ, subject)));
        return who;
    }

    /** Serializers register their schema on every start, so only one that is new to the subject is audited as a change. */
    private static CompletableFuture<RegisterSchema.Result> register(RegisterSchema request, Caller who) {
        Right right = Right.subject(Operation.WRITE, request.subject());
        readsReferences(who.needs(right), request.schema());
        if (request.id() != 0) {
            // All subjects share one ID space, which a high ID would exhaust.
            who.needs(Right.cluster(Operation.ALTER_CONFIGS));
        }
        if (!who.isAudited() || request.id() != 0 || request.version() != 0) {
            return who.change(right, request, SchemaAudit.of(request));
        }
        return who.ask(new FindSchemaVersion(request.subject(), request.schema(), request.normalize(), false))
                .thenApply(found -> new RegisterSchema.Result(found.version(), found.schema(), false))
                .exceptionallyCompose(failure -> hasNoLeader(failure)
                        ? CompletableFuture.failedFuture(failure)
                        : who.change(right, request, SchemaAudit.of(request)));
    }

    /** The lookup has already waited for a leader, and a second wait would outlast the client's timeout. */
    private static boolean hasNoLeader(Throwable failure) {
        return failure.getCause() instanceof RequestException rejected
                && List.of(ErrorCode.NO_LEADER, ErrorCode.UNAVAILABLE, ErrorCode.TIMEOUT)
                        .contains(rejected.code());
    }

    /** Anyone who may see a subject may see its compatibility level, since listings show it too. */
    private static CompletableFuture<DescribeSchemaSettings.Result> describe(
            DescribeSchemaSettings request, Caller who) {
        Right right = who.either(
                onScope(Operation.DESCRIBE, request.subject()), onScope(Operation.DESCRIBE_CONFIGS, request.subject()));
        return who.needs(right).ask(request);
    }

    /**
     * Permission to read any of an ID's subjects is enough. This broker's view may be missing that subject, so only the leader can reject.
     */
    private static CompletableFuture<DescribeSchema.Result> describe(DescribeSchema request, Caller who) {
        DescribeSchema confirmed = new DescribeSchema(request.key(), DescribeSchema.Detail.CONFIRMED_VERSIONS);
        CompletableFuture<DescribeSchema.Result> response = request.equals(confirmed)
                ? who.ask(confirmed)
                : who.ask(new DescribeSchema(request.key(), DescribeSchema.Detail.KNOWN_VERSIONS))
                        .thenCompose(known -> readable(known, who).isPresent()
                                ? CompletableFuture.completedFuture(known)
                                : who.ask(confirmed));
        return response.thenApply(found -> {
            String subject = readable(found, who)
                    .orElseThrow(
                            () -> who.refusal(
                                    Right.subject(
                                            Operation.READ,
                                            found.versions().getFirst().subject()),
                                    "the user is not allowed to read any subject that uses schema " + found.id()
                                            + "; an administrator can grant access with 'gokafka acls allow --subject NAME --read'"));
            who.needs(Right.subject(Operation.READ, subject));
            List<SchemaVersion> versions = request.detail() == DescribeSchema.Detail.SCHEMA
                    ? List.of()
                    : only(found.versions(), Operation.READ, who);
            return found.withVersions(versions);
        });
    }

    private static Optional<String> readable(DescribeSchema.Result schema, Caller who) {
        return schema.versions().stream()
                .map(SchemaVersion::subject)
                .filter(subject -> who.has(Right.subject(Operation.READ, subject)))
                .findFirst();
    }

    private static CompletableFuture<DescribeSchemaVersion.Result> describe(DescribeSchemaVersion request, Caller who) {
        return who.needs(Right.subject(Operation.READ, request.subject()))
                .ask(request)
                .thenApply(found -> new DescribeSchemaVersion.Result(
                        found.version(),
                        found.schema(),
                        found.dependencies(),
                        only(found.referencedBy(), Operation.DESCRIBE, who)));
    }

    private static List<SchemaVersion> only(List<SchemaVersion> versions, Operation operation, Caller who) {
        return versions.stream()
                .filter(each -> who.has(Right.subject(operation, each.subject())))
                .toList();
    }

    /** A page's position is a subject name, so a page must end at a subject that the client may see. Pages without one are skipped. */
    private static CompletableFuture<ListSubjects.Result> list(ListSubjects request, Caller who) {
        return who.ask(request).thenCompose(page -> {
            List<ListSubjects.Subject> seen = page.subjects().stream()
                    .filter(each -> who.has(Right.subject(Operation.DESCRIBE, each.name())))
                    .toList();
            return seen.isEmpty() && page.next().isPresent()
                    ? list(
                            new ListSubjects(
                                    request.prefix(),
                                    request.includeDeleted(),
                                    page.next().get()),
                            who)
                    : CompletableFuture.completedFuture(new ListSubjects.Result(
                            seen, page.next().map(_ -> seen.getLast().name())));
        });
    }

    private static CompletableFuture<ListSchemas.Result> list(ListSchemas request, Caller who) {
        return who.ask(request).thenCompose(page -> {
            List<ListSchemas.Entry> seen = page.entries().stream()
                    .filter(each ->
                            who.has(Right.subject(Operation.READ, each.version().subject())))
                    .toList();
            return seen.isEmpty() && page.next().isPresent()
                    ? list(
                            new ListSchemas(
                                    request.prefix(), request.includeDeleted(), request.latestOnly(), page.next()),
                            who)
                    : CompletableFuture.completedFuture(new ListSchemas.Result(
                            seen, page.next().map(_ -> seen.getLast().position())));
        });
    }
}
