package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.broker.feature.schema.decision.Subjects;
import io.gokafka.broker.http.HttpAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes {@code /config} and {@code /mode}, for the registry and for one subject. */
final class SettingsRoutes {
    private SettingsRoutes() {}

    static void addTo(RouteTable routes) {
        for (String scope : List.of("", "/*")) {
            routes.add("GET /config" + scope, SettingsRoutes::config);
            routes.add("PUT /config" + scope, SettingsRoutes::alterConfig);
            routes.add("DELETE /config" + scope, SettingsRoutes::deleteConfig);
            routes.add("GET /mode" + scope, SettingsRoutes::mode);
            routes.add("PUT /mode" + scope, SettingsRoutes::alterMode);
            routes.add("DELETE /mode" + scope, SettingsRoutes::deleteMode);
        }
    }

    private static HttpAnswer config(RestCall call) throws InterruptedException {
        DescribeSchemaSettings.Result settings = call.ask(new DescribeSchemaSettings(call.subject(1)));
        if (!hasConfig(settings.own()) && !fallsBack(call)) {
            throw notSet(call, RestError.NO_SUBJECT_LEVEL, "compatibility level");
        }
        return config(
                "compatibilityLevel",
                Optional.of(settings.compatibility()),
                settings.normalize() ? Optional.of(true) : settings.own().normalize());
    }

    private static HttpAnswer alterConfig(RestCall call) throws InterruptedException {
        RestBody body = call.body();
        body.rejectUnsupported(
                "alias",
                "compatibilityGroup",
                "defaultMetadata",
                "overrideMetadata",
                "defaultRuleSet",
                "overrideRuleSet");
        Optional<CompatibilityLevel> level = body.constant(
                        "compatibility", CompatibilityLevel.values(), RestError.INVALID_LEVEL)
                .or(() -> body.constant("compatibilityLevel", CompatibilityLevel.values(), RestError.INVALID_LEVEL));
        Optional<Boolean> normalize = body.field("normalize", Boolean.class, RestError.BAD_REQUEST);
        if (level.isEmpty() && normalize.isEmpty()) {
            throw new RestError(
                    RestError.INVALID_LEVEL, "the request body must include 'compatibility' or 'normalize'");
        }
        var _ = call.ask(new AlterSchemaConfig(call.subject(1), level, normalize, false));
        return config("compatibility", level, normalize);
    }

    private static HttpAnswer deleteConfig(RestCall call) throws InterruptedException {
        SchemaSettings before = call.ask(
                        new AlterSchemaConfig(call.subject(1), Optional.empty(), Optional.empty(), true))
                .before();
        if (!hasConfig(before) && !isRegistry(call)) {
            throw notSet(call, RestError.UNKNOWN_SUBJECT, "compatibility level");
        }
        return config(
                "compatibilityLevel",
                before.compatibility()
                        .or(() -> Optional.of(CompatibilityLevel.BACKWARD).filter(_ -> isRegistry(call))),
                before.normalize());
    }

    private static HttpAnswer config(
            String levelField, Optional<CompatibilityLevel> level, Optional<Boolean> normalize) {
        Map<String, Object> fields = new LinkedHashMap<>();
        level.ifPresent(value -> fields.put(levelField, value.name()));
        normalize.ifPresent(value -> fields.put("normalize", value));
        return RestCall.json(fields);
    }

    private static HttpAnswer mode(RestCall call) throws InterruptedException {
        DescribeSchemaSettings.Result settings = call.ask(new DescribeSchemaSettings(call.subject(1)));
        return mode(
                fallsBack(call)
                        ? settings.mode()
                        : settings.own().mode().orElseThrow(() -> notSet(call, RestError.NO_SUBJECT_MODE, "mode")));
    }

    private static HttpAnswer alterMode(RestCall call) throws InterruptedException {
        SchemaMode mode = call.body()
                .constant("mode", SchemaMode.values(), RestError.INVALID_MODE)
                .orElseThrow(() -> new RestError(RestError.INVALID_MODE, "the request body must include 'mode'"));
        var _ = call.ask(new AlterSchemaMode(call.subject(1), Optional.of(mode), call.flag("force")));
        return mode(mode);
    }

    private static HttpAnswer deleteMode(RestCall call) throws InterruptedException {
        Optional<SchemaMode> before = call.ask(new AlterSchemaMode(call.subject(1), Optional.empty(), false))
                .before()
                .mode();
        return mode(
                isRegistry(call)
                        ? before.orElse(SchemaMode.READWRITE)
                        : before.orElseThrow(() -> notSet(call, RestError.UNKNOWN_SUBJECT, "mode")));
    }

    private static HttpAnswer mode(SchemaMode mode) {
        return RestCall.json(Map.of("mode", mode.name()));
    }

    private static boolean hasConfig(SchemaSettings settings) {
        return settings.compatibility().isPresent() || settings.normalize().isPresent();
    }

    private static boolean isRegistry(RestCall call) {
        return call.subject(1).equals(SchemaSettings.REGISTRY);
    }

    private static boolean fallsBack(RestCall call) {
        return isRegistry(call) || call.flag("defaultToGlobal");
    }

    private static RestError notSet(RestCall call, int code, String setting) {
        return new RestError(
                code,
                Subjects.text(call.subject(1)) + " has no " + setting + " of its own; the registry's " + setting
                        + " applies");
    }
}
