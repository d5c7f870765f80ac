package io.gokafka.broker.feature.schema;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.FindSchemaVersion;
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
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.broker.feature.schema.decision.Capacity;
import io.gokafka.broker.feature.schema.decision.Deletions;
import io.gokafka.broker.feature.schema.decision.Queries;
import io.gokafka.broker.feature.schema.decision.SettingsDecisions;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.state.Decision;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The registry's real decisions and formats, without consensus. Each change goes through the codec and through a snapshot. */
final class MemoryRegistry implements Registry, Requests {
    private final SchemaParser parser = new SchemaParser(SchemaFormats.onClassPath());
    private final Deque<Runnable> beforeDecisions = new ArrayDeque<>();
    SchemasState state = new SchemasState();
    Capacity capacity = new Capacity(1 << 30, FairShare.NONE);
    int recoveries;
    LongSupplier nanoTime = () -> 0;
    boolean takesSnapshots = true;

    /** A record of Avro. A field is {@code NAME}, or {@code NAME=} when it has a default. */
    static SchemaDefinition avro(String name, String... fields) {
        return new SchemaDefinition(
                SchemaDefinition.AVRO,
                Stream.of(fields)
                        .map(field -> "{\"name\":\"" + field.replace("=", "") + "\",\"type\":\"int\""
                                + (field.endsWith("=") ? ",\"default\":0}" : "}"))
                        .collect(Collectors.joining(
                                ",", "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[", "]}")));
    }

    /** A record whose one field has the type that a version of another subject defines. The subject has the type's name. */
    static SchemaDefinition using(String name, String used, int version) {
        return new SchemaDefinition(
                SchemaDefinition.AVRO,
                "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[{\"name\":\"part\",\"type\":\"" + used
                        + "\"}]}",
                List.of(new SchemaDefinition.Reference(used, used, version)));
    }

    /** Lets another client act just before the next decisions, one action for each decision. */
    void beforeDecisions(Runnable... actions) {
        beforeDecisions.addAll(List.of(actions));
    }

    @Override
    public <T> T read(Function<SchemasState, T> query) {
        return query.apply(state);
    }

    @Override
    public <T> T decide(Function<SchemasState, Decision<T>> operation) {
        if (!beforeDecisions.isEmpty()) {
            List<Runnable> actions = List.copyOf(beforeDecisions);
            beforeDecisions.clear();
            actions.getFirst().run();
            beforeDecisions.addAll(actions.subList(1, actions.size()));
        }
        Decision<T> decision = operation.apply(state);
        decision.records().forEach(each -> state.replay(new Record(0, 0, each.key(), each.value(), List.of())));
        if (takesSnapshots) {
            SchemasState.Stats replayed = state.stats();
            state.restore(state.image());
            if (!state.stats().equals(replayed)) {
                throw new AssertionError("a snapshot changes " + replayed + " to " + state.stats());
            }
        }
        state.publish();
        return decision.answer();
    }

    @SuppressWarnings("unchecked") // each case answers with the result of its request
    <R extends Response> R ask(Request<R> request) {
        Registrar registrar = new Registrar(
                parser, capacity, () -> recoveries, "cluster", InstantSource.fixed(Instant.EPOCH), nanoTime);
        try {
            return (R)
                    switch (request) {
                        case RegisterSchema r -> registrar.register(r, this, RequestContext.LOCAL);
                        case FindSchemaVersion r -> registrar.find(r, this, RequestContext.LOCAL);
                        case CheckSchema r -> registrar.check(r, this, RequestContext.LOCAL);
                        case DescribeSchema r -> Queries.schema(state, r.key());
                        case DescribeSchemaVersion r -> Queries.version(state, r);
                        case ListSubjects r -> Queries.subjects(state, r);
                        case ListSchemas r -> Queries.schemas(state, r);
                        case DeleteSubject r -> decide(now -> Deletions.delete(now, r));
                        case DeleteSchemaVersion r -> decide(now -> Deletions.delete(now, r));
                        case AlterSchemaConfig r -> decide(now -> SettingsDecisions.alter(now, r, capacity));
                        case AlterSchemaMode r -> decide(now -> SettingsDecisions.alter(now, r, capacity));
                        default -> throw new AssertionError(request);
                    };
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        try {
            return CompletableFuture.completedFuture(ask(request));
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    SchemaVersion register(String subject, SchemaDefinition schema) {
        return ask(new RegisterSchema(subject, schema)).version();
    }

    void setLevel(String subject, CompatibilityLevel level) {
        ask(new AlterSchemaConfig(subject, Optional.of(level), Optional.empty(), false));
    }

    void setMode(String subject, SchemaMode mode) {
        ask(new AlterSchemaMode(subject, Optional.of(mode), true));
    }

    void purge(String subject) {
        ask(new DeleteSubject(subject, false));
        ask(new DeleteSubject(subject, true));
    }
}
