package io.gokafka.schema.formats.json;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the subschemas that evaluate properties or items. {@code unevaluatedProperties} and {@code unevaluatedItems} apply to the rest.
 * A branch or a condition evaluates only in the values that fit it. So a proof counts the subschemas that certainly apply for the reader,
 * and those that possibly apply for the writer.
 */
record Evaluation(JsonComparison comparison, Writes writes) {
    private static final List<String> OUTCOMES = List.of("then", "else");

    private record Pair(Subschema one, Subschema other) {}

    /** A schema with its {@code $ref} and {@code allOf}, which apply to every value. */
    static List<Subschema> unconditional(Subschema schema) {
        return Writes.of(schema).parts();
    }

    /** The subschemas of a reader that apply to each value of the writer. */
    Set<Subschema> certain(Subschema reader) {
        return closure(
                reader,
                one -> Stream.of(
                                one.conjuncts().stream(),
                                Writes.UNION_KEYWORDS.stream()
                                        .flatMap(keyword -> one.list(keyword).stream())
                                        .filter(branch -> comparison.accepts(branch, writes)),
                                one.single("if").stream()
                                        .filter(condition -> comparison.accepts(condition, writes))
                                        .flatMap(condition ->
                                                Stream.concat(Stream.of(condition), one.single("then").stream())))
                        .flatMap(schemas -> schemas));
    }

    /** The subschemas of a writer's part that may apply. A value that fits one branch of a {@code oneOf} fits no other branch. */
    Set<Subschema> possible(Subschema part) {
        Set<Subschema> parts = Set.copyOf(writes.parts());
        return closure(part, one -> {
            List<Subschema> branches = one.list("oneOf");
            if (!parts.contains(one) || branches.stream().noneMatch(parts::contains)) {
                return one.inPlace().stream();
            }
            Set<Subschema> others =
                    branches.stream().filter(branch -> !parts.contains(branch)).collect(Collectors.toSet());
            return one.inPlace().stream().filter(next -> !others.contains(next));
        });
    }

    private Set<Subschema> closure(Subschema start, Function<Subschema, Stream<Subschema>> successors) {
        Set<Subschema> all = new LinkedHashSet<>();
        Deque<Subschema> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty()) {
            comparison.findings.step(1);
            Subschema one = next.removeFirst();
            if (all.add(one)) {
                successors.apply(one).forEach(next::add);
            }
        }
        return all;
    }

    /**
     * The writer's parts whose branches and conditions evaluate nothing that the reader's do not evaluate, and whose rest the reader
     * accepts. Only the {@link #unconditional} subschemas of such a part are left to compare.
     *
     * @param keyword {@code unevaluatedProperties} or {@code unevaluatedItems}
     */
    List<Subschema> counterparts(Subschema reader, String keyword) {
        Subschema rest = reader.single(keyword).orElse(Subschema.TRUE);
        return writes.parts().stream()
                .filter(part -> part.single(keyword)
                        .filter(written -> comparison.accepts(rest, Writes.of(written)))
                        .isPresent())
                .filter(part -> unconditional(part).stream()
                        .allMatch(written -> hasConditionsOf(unconditional(reader), written)))
                .toList();
    }

    private boolean hasConditionsOf(List<Subschema> readers, Subschema written) {
        comparison.findings.step(readers.size());
        return Writes.UNION_KEYWORDS.stream()
                        .flatMap(keyword -> written.list(keyword).stream())
                        .allMatch(branch -> readers.stream()
                                .flatMap(read ->
                                        Writes.UNION_KEYWORDS.stream().flatMap(keyword -> read.list(keyword).stream()))
                                .anyMatch(read -> covers(read, branch)))
                && (!written.singles.containsKey("if")
                        || readers.stream().anyMatch(read -> hasOutcomesOf(read, written)))
                && written.map("dependentSchemas").entrySet().stream()
                        .allMatch(each -> readers.stream()
                                .map(read -> read.map("dependentSchemas").get(each.getKey()))
                                .anyMatch(read -> read != null && covers(read, each.getValue())));
    }

    private boolean hasOutcomesOf(Subschema read, Subschema written) {
        return read.singles.containsKey("if")
                && areEqual(
                        read.single("if").orElseThrow(), written.single("if").orElseThrow())
                && OUTCOMES.stream()
                        .allMatch(outcome -> evaluatesAllOf(
                                read.single(outcome).orElse(Subschema.TRUE),
                                written.single(outcome).orElse(Subschema.TRUE)));
    }

    /** Whether a reader's branch applies whenever a writer's branch applies, and evaluates as much. */
    private boolean covers(Subschema read, Subschema written) {
        return areEqual(read, written)
                || (evaluatesAllOf(read, written) && comparison.accepts(read, Writes.of(written)));
    }

    /** For two subschemas that both apply. */
    private boolean evaluatesAllOf(Subschema read, Subschema written) {
        if (areEqual(read, written)) {
            return true;
        }
        List<Subschema> readers = unconditional(read);
        for (Subschema one : closure(written, each -> each.inPlace().stream())) {
            comparison.findings.step((long) readers.size() * (1 + one.children().size()));
            boolean isCovered = Stream.of("properties", "patternProperties")
                            .allMatch(keyword -> one.map(keyword).keySet().stream()
                                    .allMatch(name -> readers.stream()
                                            .anyMatch(each -> each.map(keyword).containsKey(name))))
                    && Stream.of("additionalProperties", "unevaluatedProperties", "items", "unevaluatedItems")
                            .filter(one.singles::containsKey)
                            .allMatch(keyword -> readers.stream().anyMatch(each -> each.singles.containsKey(keyword)))
                    && (one.list("prefixItems").isEmpty()
                            || readers.stream()
                                    .anyMatch(each -> each.list("prefixItems").size()
                                            >= one.list("prefixItems").size()))
                    && !one.singles.containsKey("contains");
            if (!isCovered) {
                return false;
            }
        }
        return true;
    }

    /** Whether two subschemas have the same keywords with the same values, at every depth. */
    private boolean areEqual(Subschema first, Subschema second) {
        Set<Pair> seen = new HashSet<>();
        Deque<Pair> next = new ArrayDeque<>(List.of(new Pair(first, second)));
        while (!next.isEmpty()) {
            comparison.findings.step(1);
            Pair pair = next.removeFirst();
            if (seen.add(pair)) {
                Map<List<String>, Subschema> ones = pair.one().childrenByPlace();
                Map<List<String>, Subschema> others = pair.other().childrenByPlace();
                comparison.findings.step((ones.size() + others.size()) / 8);
                if (pair.one().isFalse() != pair.other().isFalse()
                        || !pair.one().assertions.equals(pair.other().assertions)
                        || !ones.keySet().equals(others.keySet())) {
                    return false;
                }
                ones.forEach((place, child) -> next.add(new Pair(child, Objects.requireNonNull(others.get(place)))));
            }
        }
        return true;
    }
}
