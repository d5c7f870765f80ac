package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.http.HttpAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes below {@code /schemas}, and those that tools use to recognize a registry. */
record SchemaRoutes(SchemaViews views) {
    /** Half of what one user's answers may hold on the port, as escapes make the texts longer. */
    private static final int MOST_LISTED_CHARACTERS = 16 << 20;

    void addTo(RouteTable routes) {
        routes.add("GET /", _ -> RestCall.json(Map.of()));
        routes.add("GET /contexts", _ -> RestCall.json(List.of(".")));
        routes.add("GET /schemas", SchemaRoutes::schemas);
        routes.add("GET /schemas/types", call -> RestCall.json(views.formats().types(call.client())));
        routes.add("GET /schemas/ids/*", call -> RestCall.json(SchemaViews.of(byId(call))));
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

    private static Stream<SchemaVersion> versions(RestCall call) throws InterruptedException {
        return call.ask(new DescribeSchema(call.id(2), DescribeSchema.Detail.CONFIRMED_VERSIONS)).versions().stream()
                .filter(each -> !each.deleted() || call.flag("deleted"));
    }

    private static HttpAnswer schemas(RestCall call) throws InterruptedException {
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
                    listed.add(SchemaViews.of(each.version(), each.schema()));
                    characters += StoredSchema.bytesOf(each.schema(), 0)
                            + each.version().subject().length();
                }
            }
            if (characters > MOST_LISTED_CHARACTERS) {
                throw new RestError(
                        RestError.NOT_PERMITTED,
                        "the listing has more than " + (MOST_LISTED_CHARACTERS >> 20)
                                + " MiB: use the parameters offset and limit, subjectPrefix or latestOnly");
            }
            after = page.next();
        } while (after.isPresent() && listed.size() < limit);
        return call.list(listed);
    }
}
