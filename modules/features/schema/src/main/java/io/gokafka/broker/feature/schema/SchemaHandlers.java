package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Response;
import io.gokafka.broker.feature.schema.decision.Deletions;
import io.gokafka.broker.feature.schema.decision.Queries;
import io.gokafka.broker.feature.schema.decision.SettingsDecisions;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.request.BlockingHandler;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.state.Decision;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Maps each registry request to what the leader does for it. */
record SchemaHandlers(RequestRouter router, RegistryLeader leader, Registrar registrar, KnownSchemas known) {
    void addAll() {
        router.addBlocking(
                RegisterSchema.class,
                (r, client) -> leader.apply(r, client, registry -> registrar.register(r, registry, client)));
        router.addBlocking(
                FindSchemaVersion.class,
                (r, client) -> leader.apply(r, client, registry -> registrar.find(r, registry, client)));
        router.addBlocking(
                CheckSchema.class,
                (r, client) -> leader.apply(r, client, registry -> registrar.check(r, registry, client)));
        addLookupById();
        addQuery(DescribeSchemaVersion.class, Queries::version);
        addQuery(ListSchemaVersions.class, Queries::versions);
        addQuery(ListSubjects.class, Queries::subjects);
        addQuery(ListSchemas.class, Queries::schemas);
        addQuery(DescribeSchemaSettings.class, (state, r) -> SettingsDecisions.inEffect(state, r.subject()));
        addChange(AlterSchemaConfig.class, (state, r) -> SettingsDecisions.alter(state, r, registrar.capacity()));
        addChange(AlterSchemaMode.class, (state, r) -> SettingsDecisions.alter(state, r, registrar.capacity()));
        addDeletion(DeleteSubject.class, Deletions::delete);
        addDeletion(DeleteSchemaVersion.class, Deletions::delete);
    }

    /** A lookup of a known ID or GUID needs no thread. */
    private void addLookupById() {
        BlockingHandler<DescribeSchema, DescribeSchema.Result> askLeader = known::respond;
        router.add(
                DescribeSchema.class,
                (request, client) -> known.respondImmediately(request)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> askLeader.handle(request, client)));
    }

    private <Q extends Request<R>, R extends Response> void addQuery(
            Class<Q> kind, BiFunction<SchemasState, Q, R> query) {
        router.addBlocking(
                kind,
                (r, client) -> leader.apply(r, client, registry -> registry.read(state -> query.apply(state, r))));
    }

    private <Q extends Request<R>, R extends Response> void addChange(
            Class<Q> kind, BiFunction<SchemasState, Q, Decision<R>> decision) {
        router.addBlocking(kind, (r, client) -> change(r, client, decision));
    }

    private <Q extends Request<R>, R extends Response> void addDeletion(
            Class<Q> kind, BiFunction<SchemasState, Q, Decision<R>> decision) {
        router.addBlocking(kind, (r, client) -> {
            R response = change(r, client, decision);
            known.deleted();
            return response;
        });
    }

    private <Q extends Request<R>, R extends Response> R change(
            Q request, RequestContext client, BiFunction<SchemasState, Q, Decision<R>> decision)
            throws InterruptedException {
        return leader.apply(request, client, registry -> registry.decide(state -> decision.apply(state, request)));
    }
}
