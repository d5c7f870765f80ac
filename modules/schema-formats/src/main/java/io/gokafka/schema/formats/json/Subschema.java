package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One schema inside a JSON Schema, in the keywords of draft 2020-12, whatever draft it was written in. Annotations are left out, except
 * for the fact that there is a default. Only the parser changes a subschema. Two subschemas are equal only if they are the same object.
 */
final class Subschema {
    /** Accepts every value. */
    static final Subschema TRUE = new Subschema(null, -1);

    /** Accepts no value. */
    static final Subschema FALSE = new Subschema(null, -2);

    /** The keywords whose values are no schemas, such as {@code type} and {@code minimum}. */
    final ObjectNode assertions = JsonNodeFactory.instance.objectNode();

    /** The keywords whose value is one schema. {@code $ref} is one of them. */
    final Map<String, Subschema> singles = new LinkedHashMap<>();

    final Map<String, List<Subschema>> lists = new LinkedHashMap<>();
    final Map<String, Map<String, Subschema>> maps = new LinkedHashMap<>();

    /** Null for {@link #TRUE} and {@link #FALSE}. */
    final @Nullable Validator validator;

    /** The position among the validator's subschemas. */
    final int number;

    boolean hasDefault;

    Subschema(@Nullable Validator validator, int number) {
        this.validator = validator;
        this.number = number;
    }

    /** An assertion's value, or the missing node. */
    JsonNode get(String keyword) {
        return assertions.path(keyword);
    }

    Optional<Subschema> single(String keyword) {
        return Optional.ofNullable(singles.get(keyword));
    }

    List<Subschema> list(String keyword) {
        return lists.getOrDefault(keyword, List.of());
    }

    Map<String, Subschema> map(String keyword) {
        return maps.getOrDefault(keyword, Map.of());
    }

    boolean isFalse() {
        return equals(FALSE);
    }

    boolean isLeaf() {
        return singles.isEmpty() && lists.isEmpty() && maps.isEmpty();
    }

    boolean acceptsAll() {
        return !isFalse() && isLeaf() && assertions.isEmpty();
    }

    /** The schemas that a value must fit as well. */
    List<Subschema> conjuncts() {
        return Stream.concat(single("$ref").stream(), list("allOf").stream()).toList();
    }

    /** The schemas that look at the same value as this one, not at a part of the value. */
    List<Subschema> inPlace() {
        return Stream.of(
                        Stream.of("$ref", "not", "if", "then", "else").flatMap(keyword -> single(keyword).stream()),
                        Stream.of("allOf", "anyOf", "oneOf").flatMap(keyword -> list(keyword).stream()),
                        map("dependentSchemas").values().stream())
                .flatMap(schemas -> schemas)
                .toList();
    }

    List<Subschema> children() {
        List<Subschema> all = new ArrayList<>(singles.values());
        lists.values().forEach(all::addAll);
        maps.values().forEach(map -> all.addAll(map.values()));
        return all;
    }

    /** The children by their keyword, and by their index or name within the keyword. */
    Map<List<String>, Subschema> childrenByPlace() {
        Map<List<String>, Subschema> all = new HashMap<>();
        singles.forEach((keyword, child) -> all.put(List.of(keyword), child));
        lists.forEach((keyword, children) -> IntStream.range(0, children.size())
                .forEach(i -> all.put(List.of(keyword, Integer.toString(i)), children.get(i))));
        maps.forEach((keyword, children) -> children.forEach((name, child) -> all.put(List.of(keyword, name), child)));
        return all;
    }
}
