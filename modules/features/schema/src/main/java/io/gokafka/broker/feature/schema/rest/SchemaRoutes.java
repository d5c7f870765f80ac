package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.http.HttpAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The routes below {@code /schemas}, and those that tools use to recognize a registry. */
record SchemaRoutes(SchemaViews views) {
    /** Half of what one user's responses may hold on the port, since escaping makes the texts longer. */
    private static final int MAX_LISTED_CHARACTERS = 16 << 20;

    void addTo(RouteTable routes) {
        routes.add("GET /", _ -> RestCall.json(Map.of()));
        routes.add("GET /contexts", _ -> RestCall.json(List.of(".")));
        routes.add("GET /schemas", this::schemas);
        routes.add("GET /schemas/types", call -> RestCall.json(views.formats().types(call.client())));
        routes.add("GET /schemas/ids/*", call -> schema(call, SchemaKey.of(call.id(2))));
        routes.add("GET /schemas/guids/*", call -> schema(call, SchemaKey.of(call.guid(2))));
        routes.add("GET /schemas/guids/*/ids", SchemaRoutes::ids);
        routes.add("GET /schemas/ids/*/schema", call -> SchemaViews.text(byId(call)));
        routes.add(
                "GET /schemas/ids/*/versions",
                call -> call.list(call.window(versions(call).map(SchemaViews::place))));
        routes.add(
                "GET /schemas/ids/*/subjects",
                call -> call.list(
                        call.window(versions(call).map(SchemaVersion::subject).distinct())));
    }

    /** The parameter {@code subject} only chooses a context, and this registry has one context. */
    private SchemaDefinition byId(RestCall call) throws InterruptedException {
        return views.formatted(call, call.ask(new DescribeSchema(call.id(2))));
    }

    private HttpAnswer schema(RestCall call, SchemaKey key) throws InterruptedException {
        DescribeSchema.Result found = call.ask(new DescribeSchema(key, DescribeSchema.Detail.SCHEMA));
        return RestCall.json(SchemaViews.of(views.formatted(call, found), found.guid()));
    }

    private static HttpAnswer ids(RestCall call) throws InterruptedException {
        DescribeSchema request =
                new DescribeSchema(SchemaKey.of(call.guid(2)), DescribeSchema.Detail.CONFIRMED_VERSIONS);
        return call.list(call.ask(request).versions().stream()
                .map(SchemaVersion::id)
                .distinct()
                .map(id -> new TreeMap<String, Object>(Map.of("context", ".", "id", id)))
                .toList());
    }

    private static Stream<SchemaVersion> versions(RestCall call) throws InterruptedException {
        return call.ask(new DescribeSchema(call.id(2), DescribeSchema.Detail.CONFIRMED_VERSIONS)).versions().stream()
                .filter(each -> !each.deleted() || call.flag("deleted"));
    }

    private HttpAnswer schemas(RestCall call) throws InterruptedException {
        List<Map<String, Object>> listed = new ArrayList<>();
        long toSkip = call.offset();
        long limit = call.limit();
        long characters = 0;
        Optional<ListSchemas.Position> after = Optional.empty();
        do {
            ListSchemas.Result page =
                    call.ask(new ListSchemas(call.prefix(), call.flag("deleted"), call.flag("latestOnly"), after));
            for (ListSchemas.Entry each : page.entries()) {
                if (toSkip-- <= 0 && listed.size() < limit) {
                    listed.add(SchemaViews.of(each.version(), views.portable(call, each.version(), each.schema())));
                    characters += StoredSchema.bytesOf(each.schema(), 0)
                            + each.version().subject().length();
                }
            }
            if (characters > MAX_LISTED_CHARACTERS) {
                throw new RestError(
                        RestError.NOT_PERMITTED,
                        "the response would exceed " + (MAX_LISTED_CHARACTERS >> 20)
                                + " MiB; page through it with offset and limit, or narrow it with subjectPrefix or latestOnly");
            }
            after = page.next();
        } while (after.isPresent() && listed.size() < limit);
        return call.list(listed);
    }
}
