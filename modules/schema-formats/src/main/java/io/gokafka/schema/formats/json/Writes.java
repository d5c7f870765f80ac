package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A set of values that a writer's schema allows at one place: those of some kinds that fit all of some subschemas.
 *
 * @param parts the subschemas, with their {@code $ref} and {@code allOf}
 * @param decided the unions of the parts of which one branch is among the parts already
 */
record Writes(List<Subschema> parts, Set<Union> decided, Set<Kind> kinds) {
    static final List<String> UNION_KEYWORDS = List.of("anyOf", "oneOf");

    /** The {@code anyOf} or the {@code oneOf} of a subschema. */
    record Union(Subschema owner, String keyword) {
        List<Subschema> branches() {
            return owner.list(keyword);
        }
    }

    static Writes of(Subschema schema) {
        return of(List.of(schema));
    }

    static Writes of(List<Subschema> schemas) {
        return new Writes(List.of(), Set.of(), EnumSet.allOf(Kind.class)).and(schemas, Set.of());
    }

    private Writes and(List<Subschema> schemas, Set<Union> nowDecided) {
        Set<Subschema> all = new LinkedHashSet<>(parts);
        Set<Kind> left = EnumSet.noneOf(Kind.class);
        left.addAll(kinds);
        Deque<Subschema> next = new ArrayDeque<>(schemas);
        while (!next.isEmpty()) {
            Subschema schema = next.removeFirst();
            if (!schema.acceptsAll() && all.add(schema)) {
                left.retainAll(schema.isFalse() ? Set.of() : Kind.named(schema.get("type")));
                next.addAll(schema.conjuncts());
            }
        }
        return new Writes(List.copyOf(all), nowDecided, left);
    }

    /** Whether no value can be written. */
    boolean isEmpty() {
        return kinds.isEmpty();
    }

    Optional<Union> undecidedUnion() {
        return parts.stream()
                .flatMap(part -> UNION_KEYWORDS.stream().map(keyword -> new Union(part, keyword)))
                .filter(union -> !union.branches().isEmpty() && !decided.contains(union))
                .findFirst();
    }

    /** The values that fit one branch of a union. */
    Writes inBranch(Union union, Subschema branch) {
        Set<Union> more = new HashSet<>(decided);
        more.add(union);
        return and(List.of(branch), more);
    }

    Writes ofKind(Kind kind) {
        return new Writes(parts, decided, kinds.contains(kind) ? EnumSet.of(kind) : Set.of());
    }

    /** The values of an assertion in those parts that have it. */
    Stream<JsonNode> all(String keyword) {
        return parts.stream().map(part -> part.get(keyword)).filter(value -> !value.isMissingNode());
    }

    /** The subschemas of a keyword in those parts that have it. */
    List<Subschema> singles(String keyword) {
        return parts.stream().flatMap(part -> part.single(keyword).stream()).toList();
    }

    /** A list that has all values, if a part has one. Other parts may exclude some of these values. */
    Optional<List<JsonNode>> listedValues() {
        return all("const")
                .findFirst()
                .map(List::of)
                .or(() -> all("enum")
                        .findFirst()
                        .map(values -> values.valueStream().toList()));
    }
}
