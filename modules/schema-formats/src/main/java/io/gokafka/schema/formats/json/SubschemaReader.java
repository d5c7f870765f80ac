package io.gokafka.schema.formats.json;

import io.gokafka.schema.formats.common.Excerpts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the keywords of one schema object, and translates them into those of draft 2020-12. */
final class SubschemaReader {
    private final Subschema schema;
    private final Place place;
    private final Draft draft;
    private final Function<Place, Subschema> children;
    private @Nullable Place reference;

    /** A reader that fills {@code schema}, and has {@code children} make the schemas inside it. */
    SubschemaReader(Subschema schema, Place place, Draft draft, Function<Place, Subschema> children) {
        this.schema = schema;
        this.place = place;
        this.draft = draft;
        this.children = children;
    }

    /** Returns the place of the schema's {@code $ref}, which is not resolved yet. */
    Optional<Place> read() {
        place.json()
                .fieldNames()
                .forEachRemaining(name -> Keyword.valueOf(name, draft).ifPresent(kind -> keyword(name, kind)));
        schema.hasDefault = place.json().has("default");
        exclusiveFlag("exclusiveMinimum", "minimum");
        exclusiveFlag("exclusiveMaximum", "maximum");
        if (reference != null && !draft.isAtLeast(Draft.V2019)) {
            // In these drafts, the other keywords beside $ref have no effect.
            schema.assertions.removeAll();
            schema.singles.clear();
            schema.lists.clear();
            schema.maps.clear();
        }
        return Optional.ofNullable(reference);
    }

    private void keyword(String name, Keyword.Value kind) {
        Place value = checked(place.at(name), kind);
        switch (kind) {
            case SCHEMA -> schema.singles.put(name, children.apply(value));
            case SCHEMAS -> schema.lists.put(name, list(value));
            case SCHEMA_MAP -> schema.maps.put(name, map(value));
            case DEFINITIONS -> map(value);
            case ITEMS -> items(value);
            case DEPENDENCIES -> value.json().fieldNames().forEachRemaining(key -> dependency(key, value.at(key)));
            case REFERENCE -> reference = value;
            // The validator takes a count as an int.
            case COUNT ->
                schema.assertions.put(
                        name, value.json().canConvertToInt() ? value.json().intValue() : Integer.MAX_VALUE);
            default -> schema.assertions.set(name, value.json());
        }
    }

    private Place checked(Place value, Keyword.Value kind) {
        if (!kind.fits(value.json(), draft)) {
            throw value.invalid("\"" + Excerpts.clip(value.step()) + "\" must be " + kind.description() + ", not "
                    + Excerpts.describe(value.json()));
        }
        return value;
    }

    private List<Subschema> list(Place array) {
        return IntStream.range(0, array.json().size())
                .mapToObj(i -> children.apply(array.at(i)))
                .toList();
    }

    private Map<String, Subschema> map(Place object) {
        Map<String, Subschema> schemas = new LinkedHashMap<>();
        object.json().fieldNames().forEachRemaining(key -> {
            if (object.step().equals("patternProperties") && !Patterns.isValid(key)) {
                throw object.at(key)
                        .invalid("'" + Excerpts.clip(key) + "' must be " + Keyword.Value.PATTERN.description());
            }
            schemas.put(key, children.apply(object.at(key)));
        });
        return schemas;
    }

    private void items(Place value) {
        if (!value.json().isArray()) {
            schema.singles.put("items", children.apply(value));
            return;
        }
        if (!value.json().isEmpty()) {
            schema.lists.put("prefixItems", list(value));
        }
        if (place.json().has("additionalItems")) {
            schema.singles.put("items", children.apply(place.at("additionalItems")));
        }
    }

    private void dependency(String property, Place value) {
        if (value.json().isArray()) {
            schema.assertions
                    .withObjectProperty("dependentRequired")
                    .set(property, checked(value, Keyword.Value.NAMES).json());
        } else {
            schema.maps
                    .computeIfAbsent("dependentSchemas", name -> new LinkedHashMap<>())
                    .put(property, children.apply(value));
        }
    }

    /** In draft 4, a flag makes the bound beside it exclusive. */
    private void exclusiveFlag(String flag, String bound) {
        if (schema.get(flag).isBoolean()
                && schema.assertions.remove(flag).booleanValue()
                && schema.assertions.has(bound)) {
            schema.assertions.set(flag, schema.assertions.remove(bound));
        }
    }
}
