package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.schema.formats.common.Excerpts;
import io.gokafka.schema.formats.common.FieldPath;
import io.gokafka.schema.formats.common.Findings;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the limits of numbers, of strings, and of the sizes of arrays and objects. A reader may loosen a limit. */
record BoundRules(JsonComparison comparison, Subschema reader, Writes writes, FieldPath path) {
    /** One end of a range. For a lower end, the number is negated, so that a smaller bound is always a tighter one. */
    private record Bound(String keyword, JsonNode written, BigDecimal number, boolean isInclusive) {
        static final Comparator<Bound> TIGHTEST_FIRST =
                Comparator.comparing(Bound::number).thenComparing(Bound::isInclusive);

        Bound forIntegers() {
            BigDecimal whole = isInclusive
                    ? number.setScale(0, RoundingMode.FLOOR)
                    : number.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE);
            return new Bound(keyword, written, whole, true);
        }

        String text() {
            return "\"" + keyword + "\": " + Excerpts.describe(written);
        }
    }

    void check() {
        Set<Kind> kinds = writes.kinds();
        if (kinds.contains(Kind.INTEGER) || kinds.contains(Kind.FRACTION)) {
            bound("MAXIMUM", "maximum", "exclusiveMaximum");
            bound("MINIMUM", "minimum", "exclusiveMinimum");
            multipleOf();
        }
        if (kinds.contains(Kind.STRING)) {
            size("Length");
            JsonNode pattern = reader.get("pattern");
            if (pattern.isTextual() && writes.all("pattern").noneMatch(pattern::equals)) {
                comparison.notProven(path, addedOrChanged("pattern", "PATTERN"), "pattern");
            }
        }
        if (kinds.contains(Kind.ARRAY)) {
            size("Items");
        }
        if (kinds.contains(Kind.OBJECT)) {
            size("Properties");
        }
    }

    private void size(String of) {
        String rule = of.toUpperCase(Locale.ROOT);
        bound("MAX_" + rule, "max" + of);
        if (reader.get("min" + of).intValue() > 0) {
            bound("MIN_" + rule, "min" + of);
        }
    }

    private void bound(String rule, String... keywords) {
        boolean isLower = rule.startsWith("MIN");
        Optional<Bound> read = tightest(List.of(reader), isLower, keywords);
        if (read.isEmpty()) {
            return;
        }
        Optional<Bound> written = tightest(writes.parts(), isLower, keywords);
        if (written.isPresent() && Bound.TIGHTEST_FIRST.compare(written.get(), read.get()) <= 0) {
            return;
        }
        Findings findings = comparison.findings;
        findings.add(
                path,
                rule + (written.isEmpty() ? "_ADDED" : isLower ? "_INCREASED" : "_DECREASED"),
                findings.reader() + " has " + read.get().text() + ", but " + findings.writer() + " has "
                        + written.map(Bound::text).orElse("no such limit"),
                findings.either(
                        written.map(bound -> "keep " + bound.text() + ", or loosen the limit")
                                .orElse("remove the limit"),
                        "keep " + read.get().text() + ", or tighten the limit"));
    }

    private Optional<Bound> tightest(List<Subschema> schemas, boolean isLower, String... keywords) {
        List<Bound> bounds = new ArrayList<>();
        for (Subschema schema : schemas) {
            for (String keyword : keywords) {
                JsonNode value = schema.get(keyword);
                if (value.isNumber()) {
                    BigDecimal number = isLower ? value.decimalValue().negate() : value.decimalValue();
                    Bound bound = new Bound(keyword, value, number, !keyword.startsWith("exclusive"));
                    bounds.add(writes.kinds().contains(Kind.FRACTION) ? bound : bound.forIntegers());
                }
            }
        }
        return bounds.stream().min(Bound.TIGHTEST_FIRST);
    }

    private void multipleOf() {
        if (!reader.get("multipleOf").isNumber()) {
            return;
        }
        BigDecimal divisor = reader.get("multipleOf").decimalValue();
        Stream<BigDecimal> units = Stream.concat(
                writes.all("multipleOf").map(JsonNode::decimalValue),
                writes.kinds().contains(Kind.FRACTION) ? Stream.empty() : Stream.of(BigDecimal.ONE));
        if (units.noneMatch(unit -> isMultiple(unit, divisor))) {
            comparison.notProven(path, addedOrChanged("multipleOf", "MULTIPLE_OF"), "multipleOf");
        }
    }

    private boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        comparison.effort.step(1L + number.precision() + Math.abs(number.scale() - divisor.scale()));
        return number.remainder(divisor).signum() == 0;
    }

    private String addedOrChanged(String keyword, String rule) {
        return rule + (writes.all(keyword).findAny().isEmpty() ? "_ADDED" : "_CHANGED");
    }
}
