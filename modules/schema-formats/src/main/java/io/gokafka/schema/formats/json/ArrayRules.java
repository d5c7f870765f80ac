package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.schema.formats.common.FieldPath;
import io.gokafka.schema.formats.common.Findings;
import java.util.List;
import java.util.stream.Stream;

/** Compares the items of arrays. */
record ArrayRules(JsonComparison comparison, Subschema reader, Writes writes, FieldPath path) {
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
        if (!reader.single("unevaluatedItems").orElse(Subschema.TRUE).acceptsAll()
                && writes.parts().stream().noneMatch(this::hasSameUnevaluated)) {
            comparison.notProven(path, "UNEVALUATED_ITEMS_CHANGED", "unevaluatedItems");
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

    private boolean hasSameUnevaluated(Subschema part) {
        return comparison.haveSame("unevaluatedItems", reader, part)
                && evaluated(reader) >= evaluated(part)
                && (usesContains(reader) || !usesContains(part));
    }

    /** The items that {@code contains} finds count as evaluated. */
    private boolean usesContains(Subschema schema) {
        return comparison.inPlaceClosure(schema).stream().anyMatch(one -> one.singles.containsKey("contains"));
    }

    /** How many items the schema's other keywords look at. */
    private int evaluated(Subschema schema) {
        return comparison.inPlaceClosure(schema).stream()
                .mapToInt(one -> one.singles.containsKey("items")
                        ? Integer.MAX_VALUE
                        : one.list("prefixItems").size())
                .max()
                .orElse(0);
    }
}
