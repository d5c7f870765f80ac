package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaConflict;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.decision.Subjects;
import io.gokafka.broker.http.HttpAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The routes below {@code /subjects} and {@code /compatibility}. */
record SubjectRoutes(SchemaViews views) {
    void addTo(RouteTable routes) {
        routes.add("GET /subjects", SubjectRoutes::subjects);
        routes.add("POST /subjects/*", this::find);
        routes.add(
                "DELETE /subjects/*",
                call -> RestCall.json(call.ask(new DeleteSubject(call.subject(1), call.flag("permanent")))
                        .versions()));
        routes.add("GET /subjects/*/metadata", this::latestWithMetadata);
        routes.add("GET /subjects/*/versions", SubjectRoutes::versions);
        routes.add("POST /subjects/*/versions", SubjectRoutes::register);
        routes.add("GET /subjects/*/versions/*", call -> {
            DescribeSchemaVersion.Result found = version(call);
            return RestCall.json(SchemaViews.of(found.version(), formatted(call, found)));
        });
        routes.add(
                "DELETE /subjects/*/versions/*",
                call -> RestCall.json(
                        call.ask(new DeleteSchemaVersion(call.subject(1), call.version(3), call.flag("permanent")))
                                .version()));
        routes.add("GET /subjects/*/versions/*/schema", call -> SchemaViews.text(formatted(call, version(call))));
        routes.add(
                "GET /subjects/*/versions/*/referencedby",
                call -> call.list(call.window(version(call).referencedBy().stream()
                        .filter(each -> !each.deleted())
                        .map(SchemaVersion::id)
                        .distinct())));
        routes.add("POST /compatibility/subjects/*/versions", call -> check(call, 0));
        routes.add("POST /compatibility/subjects/*/versions/*", call -> check(call, call.version(4)));
    }

    private static HttpAnswer subjects(RestCall call) throws InterruptedException {
        List<String> names = new ArrayList<>();
        Optional<String> after = Optional.of("");
        while (after.isPresent() && names.size() < call.offset() + call.limit()) {
            ListSubjects.Result page = call.ask(new ListSubjects(call.prefix(), call.includesDeleted(), after.get()));
            page.subjects().stream()
                    .filter(each -> each.latest().deleted() || !call.flag("deletedOnly"))
                    .forEach(each -> names.add(each.name()));
            after = page.next();
        }
        return call.list(call.window(names.stream()));
    }

    private static HttpAnswer versions(RestCall call) throws InterruptedException {
        return call.list(call.window(
                call.ask(new ListSchemaVersions(call.subject(1), call.includesDeleted())).versions().stream()
                        .filter(each -> each.deleted() || !call.flag("deletedOnly"))
                        .map(SchemaVersion::version)));
    }

    private static DescribeSchemaVersion.Result version(RestCall call) throws InterruptedException {
        return call.ask(new DescribeSchemaVersion(call.subject(1), call.version(3), call.flag("deleted")));
    }

    private SchemaDefinition formatted(RestCall call, DescribeSchemaVersion.Result found) {
        return views.formatted(
                call,
                new DescribeSchema.Result(
                        found.version().id(),
                        found.schema(),
                        found.dependencies(),
                        List.of(),
                        found.version().guid()));
    }

    /**
     * The response omits the text. Clients would replace their own with it, and one that sent a serialized Protobuf schema could not read
     * the stored form.
     */
    private static HttpAnswer register(RestCall call) throws InterruptedException {
        RestBody body = call.body();
        int id = body.chosenNumber("id", RestError.INVALID_SCHEMA);
        SchemaVersion done = call.ask(new RegisterSchema(
                        call.subject(1),
                        body.schema(),
                        call.flag("normalize"),
                        id,
                        body.chosenNumber("version", RestError.INVALID_VERSION),
                        id == 0 ? Optional.empty() : body.guid()))
                .version();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", done.id());
        done.guid().ifPresent(guid -> fields.put("guid", guid.toString()));
        return RestCall.json(fields);
    }

    private HttpAnswer find(RestCall call) throws InterruptedException {
        FindSchemaVersion.Result found = call.ask(new FindSchemaVersion(
                call.subject(1), call.body().schema(), call.flag("normalize"), call.flag("deleted")));
        return RestCall.json(SchemaViews.of(found.version(), views.formatted(call, found.version(), found.schema())));
    }

    /** For the serializer setting {@code use.latest.with.metadata}. The first request rejects a missing or denied subject. */
    private HttpAnswer latestWithMetadata(RestCall call) throws InterruptedException {
        List<String> keys = call.http().parameterValues("key");
        List<String> values = call.http().parameterValues("value");
        if (keys.size() != values.size()) {
            throw new RestError(RestError.BAD_REQUEST, "each 'key' parameter requires a matching 'value' parameter");
        }
        String subject = call.subject(1);
        var _ = call.ask(new DescribeSchemaVersion(subject, SchemaVersion.LATEST, call.flag("deleted")));
        Optional<ListSchemas.Entry> latest = Optional.empty();
        Optional<ListSchemas.Position> after = Optional.of(new ListSchemas.Position(subject, 0));
        while (after.isPresent()) {
            ListSchemas.Result page = call.ask(new ListSchemas(subject, call.flag("deleted"), false, after));
            for (ListSchemas.Entry each : page.entries()) {
                Map<String, String> properties = each.schema().metadata().properties();
                if (each.version().subject().equals(subject)
                        && IntStream.range(0, keys.size())
                                .allMatch(i -> values.get(i).equals(properties.get(keys.get(i))))) {
                    latest = Optional.of(each);
                }
            }
            after = page.next().filter(position -> position.subject().equals(subject));
        }
        ListSchemas.Entry found = latest.orElseThrow(() -> new RestError(
                RestError.UNKNOWN_SCHEMA,
                "no version of " + Subjects.text(subject) + " has these properties in its metadata"));
        return RestCall.json(SchemaViews.of(found.version(), views.formatted(call, found.version(), found.schema())));
    }

    private static HttpAnswer check(RestCall call, int version) throws InterruptedException {
        List<SchemaConflict> conflicts = call.ask(
                        new CheckSchema(call.subject(2), call.body().schema(), version, call.flag("normalize")))
                .conflicts();
        Map<String, Object> verdict = new LinkedHashMap<>();
        verdict.put("is_compatible", conflicts.isEmpty());
        if (call.flag("verbose")) {
            verdict.put(
                    "messages",
                    conflicts.stream().map(SchemaConflict::explanation).toList());
        }
        return RestCall.json(verdict);
    }
}
