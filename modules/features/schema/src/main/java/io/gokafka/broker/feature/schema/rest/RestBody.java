package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a request's JSON object. A field that is {@code null} counts as missing. */
record RestBody(Map<?, ? extends @Nullable Object> fields) {
    /** The schema of a registration, a lookup or a check. */
    SchemaDefinition schema() {
        rejectUnsupported("ruleSet", "schemaTagsToAdd", "schemaTagsToRemove");
        String text = field("schema", String.class, RestError.INVALID_SCHEMA)
                .orElseThrow(() -> new RestError(
                        RestError.INVALID_SCHEMA,
                        "the request body must include 'schema', with the schema as a string"));
        String type = field("schemaType", String.class, RestError.INVALID_SCHEMA)
                .filter(name -> !name.isEmpty())
                .orElse(SchemaDefinition.AVRO);
        List<SchemaDefinition.Reference> references = new ArrayList<>();
        field("references", List.class, RestError.INVALID_SCHEMA).ifPresent(items -> {
            for (Object item : items) {
                references.add(new RestBody(item instanceof Map<?, ?> object ? object : Map.of()).reference());
            }
        });
        return new SchemaDefinition(
                type.toUpperCase(Locale.ROOT),
                text,
                references,
                object("metadata").metadata());
    }

    private RestBody object(String name) {
        Map<?, ?> object = field(name, Map.class, RestError.INVALID_SCHEMA).orElse(Map.of());
        return new RestBody(object);
    }

    private SchemaMetadata metadata() {
        Map<String, String> properties = new HashMap<>();
        object("properties").fields().forEach((name, value) -> properties.put(String.valueOf(name), scalar(value)));
        RestBody tags = object("tags");
        return new SchemaMetadata(
                properties,
                tags.fields().keySet().stream()
                        .map(String::valueOf)
                        .map(path -> new SchemaMetadata.Tagged(path, tags.scalars(path)))
                        .toList(),
                scalars("sensitive"));
    }

    private List<String> scalars(String name) {
        List<?> values = field(name, List.class, RestError.INVALID_SCHEMA).orElse(List.of());
        return values.stream().map(RestBody::scalar).toList();
    }

    /** Confluent's registry accepts a number or a boolean in place of a string. */
    private static String scalar(@Nullable Object value) {
        if (value == null || value instanceof Map || value instanceof List) {
            throw new RestError(RestError.INVALID_SCHEMA, "property values and tags in 'metadata' must be strings");
        }
        return value.toString();
    }

    /** The GUID of an import. */
    Optional<UUID> guid() {
        return field("guid", String.class, RestError.INVALID_SCHEMA)
                .filter(text -> !text.isEmpty())
                .map(text -> RestCall.guid(text)
                        .orElseThrow(() -> new RestError(
                                RestError.INVALID_SCHEMA,
                                "field 'guid' must be a UUID, not '" + Printable.text(text) + "'")));
    }

    private SchemaDefinition.Reference reference() {
        Supplier<RestError> incomplete = () -> new RestError(
                RestError.INVALID_SCHEMA, "each reference must be an object with a name, a subject and a version");
        return new SchemaDefinition.Reference(
                field("name", String.class, RestError.INVALID_SCHEMA).orElseThrow(incomplete),
                RestCall.withoutContext(
                        field("subject", String.class, RestError.INVALID_SCHEMA).orElseThrow(incomplete)),
                number("version", RestError.INVALID_SCHEMA).orElseThrow(incomplete));
    }

    /** The ID or version of an import. Clients send 0 or -1 for none. */
    int chosenNumber(String name, int errorCode) {
        return Math.max(0, number(name, errorCode).orElse(0));
    }

    private Optional<Integer> number(String name, int errorCode) {
        Object value = fields.get(name);
        try {
            return Optional.ofNullable(value).map(number -> Integer.valueOf(number.toString()));
        } catch (NumberFormatException _) {
            throw new RestError(
                    errorCode, "field '" + name + "' must be an integer no greater than " + Integer.MAX_VALUE);
        }
    }

    <E extends Enum<E>> Optional<E> constant(String name, E[] constants, int errorCode) {
        return field(name, String.class, errorCode)
                .map(text -> Stream.of(constants)
                        .filter(each -> each.name().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> new RestError(
                                errorCode,
                                "field '" + name + "' must be one of " + List.of(constants) + ", not '"
                                        + Printable.text(text) + "'")));
    }

    <T> Optional<T> field(String name, Class<T> type, int errorCode) {
        Object value = fields.get(name);
        if (value != null && !type.isInstance(value)) {
            throw new RestError(
                    errorCode,
                    "field '" + name + "' must be a " + type.getSimpleName().toLowerCase(Locale.ROOT));
        }
        return Optional.ofNullable(value).map(type::cast);
    }

    /** A rule may require a field to be encrypted, so silently dropping it would be worse than rejecting it. */
    void rejectUnsupported(String... names) {
        for (String name : names) {
            if (!isEmpty(fields.get(name))) {
                throw new RestError(
                        RestError.NOT_PERMITTED, "this registry does not support the field '" + name + "'; remove it");
            }
        }
    }

    private static boolean isEmpty(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case Map<?, ?> object -> object.values().stream().allMatch(RestBody::isEmpty);
            case List<?> list -> list.isEmpty();
            default -> value.equals("");
        };
    }
}
