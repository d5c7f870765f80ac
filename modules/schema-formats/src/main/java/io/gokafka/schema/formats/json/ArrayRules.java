package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.schema.formats.common.FieldPath;
import io.gokafka.schema.formats.common.Findings;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the items of arrays. */
record ArrayRules(JsonComparison comparison, Subschema reader, Writes writes, FieldPath path) {
    private static final String UNEVALUATED = "unevaluatedItems";

    void check() {
        int positions = Stream.concat(Stream.of(reader), writes.parts().stream())
                .mapToInt(schema -> schema.list("prefixItems").size())
                .max()
                .orElse(0);
        int maxItems = writes.all("maxItems").mapToInt(JsonNode::intValue).min().orElse(Integer.MAX_VALUE);
        for (int i = 0; i <= positions && i < maxItems; i++) {
            item(i, i == positions ? path.anyItem() : path.item(i));
        }
        if (reader.get("uniqueItems").booleanValue()
                && maxItems > 1
                && writes.all("uniqueItems").noneMatch(JsonNode::booleanValue)) {
            comparison.notProven(path, "UNIQUE_ITEMS_ADDED", "uniqueItems");
        }
        if (reader.singles.containsKey("contains") && writes.parts().stream().noneMatch(this::hasSameContains)) {
            comparison.notProven(path, "CONTAINS_CHANGED", "contains");
        }
        if (!reader.single(UNEVALUATED).orElse(Subschema.TRUE).acceptsAll() && !acceptsUnevaluated(maxItems)) {
            comparison.notProven(path, "UNEVALUATED_ITEMS_CHANGED", UNEVALUATED);
        }
    }

    private void item(int index, FieldPath at) {
        Subschema read = schemaOf(reader, index);
        Writes written = Writes.of(
                writes.parts().stream().map(part -> schemaOf(part, index)).toList());
        Findings findings = comparison.findings;
        if (read.isFalse() && !written.isEmpty()) {
            findings.add(
                    at,
                    "ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL",
                    findings.reader() + " allows at most " + index + " items, but " + findings.writer()
                            + " allows more",
                    findings.either("keep allowing the item", "allow at most " + index + " items"));
        } else {
            comparison.compare(read, written, at);
        }
    }

    private static Subschema schemaOf(Subschema array, int index) {
        List<Subschema> prefix = array.list("prefixItems");
        return index < prefix.size() ? prefix.get(index) : array.single("items").orElse(Subschema.TRUE);
    }

    private boolean hasSameContains(Subschema part) {
        return comparison.haveSame("contains", reader, part)
                && reader.get("minContains").asInt(1) <= part.get("minContains").asInt(1)
                && reader.get("maxContains").asInt(Integer.MAX_VALUE)
                        >= part.get("maxContains").asInt(Integer.MAX_VALUE);
    }

    private boolean acceptsUnevaluated(int maxItems) {
        Evaluation evaluation = new Evaluation(comparison, writes);
        Set<Subschema> certain = evaluation.certain(reader);
        Subschema rest = reader.single(UNEVALUATED).orElseThrow();
        return evaluated(reader, certain) >= maxItems
                || evaluation.counterparts(reader, UNEVALUATED).stream()
                        .anyMatch(part -> evaluatesAllOf(certain, part, Evaluation.unconditional(part)))
                || writes.parts().stream()
                        .anyMatch(part -> comparison.accepts(
                                        rest, Writes.of(part.single(UNEVALUATED).orElse(Subschema.TRUE)))
                                && evaluatesAllOf(certain, part, evaluation.possible(part)));
    }

    /** The items that {@code contains} finds count as evaluated. */
    private boolean evaluatesAllOf(Set<Subschema> certain, Subschema part, Collection<Subschema> written) {
        return evaluated(reader, certain) >= evaluated(part, written)
                && written.stream()
                        .filter(one -> one.singles.containsKey("contains"))
                        .allMatch(one -> certain.stream().anyMatch(read -> comparison.haveSame("contains", read, one)));
    }

    /** How many items the subschemas of a schema look at, before the schema's own {@code unevaluatedItems}. */
    private static int evaluated(Subschema owner, Collection<Subschema> subschemas) {
        return subschemas.stream()
                .mapToInt(one ->
                        one.singles.containsKey("items") || (!one.equals(owner) && one.singles.containsKey(UNEVALUATED))
                                ? Integer.MAX_VALUE
                                : one.list("prefixItems").size())
                .max()
                .orElse(0);
    }
}
