package io.gokafka.cli.manifest;

import io.gokafka.api.request.PrefixLimit;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and writes a file's {@code limits} section. */
final class LimitsSection {
    private static final List<String> KEYS =
            Stream.of(PrefixLimit.values()).map(PrefixLimit::key).toList();

    private LimitsSection() {}

    static List<Manifest.Limits> read(Yaml section) {
        Map<String, Manifest.Limits> byPrefix = new LinkedHashMap<>();
        for (Yaml.Entry entry : section.entries()) {
            String prefix = entry.place().parsed(() -> LimitText.prefix(entry.key()));
            Manifest.Limits earlier = byPrefix.put(
                    prefix,
                    new Manifest.Limits(
                            entry.place(), prefix, values(entry.value().only(KEYS))));
            if (earlier != null) {
                throw entry.place()
                        .error("limits for '" + prefix + "*' are already defined on line "
                                + earlier.place().line() + "; keep them in one place");
            }
        }
        return List.copyOf(byPrefix.values());
    }

    private static Map<PrefixLimit, Long> values(Yaml limits) {
        Map<PrefixLimit, Long> values = new EnumMap<>(PrefixLimit.class);
        for (PrefixLimit kind : PrefixLimit.values()) {
            limits.find(kind.key())
                    .ifPresent(value ->
                            values.put(kind, value.place().parsed(() -> LimitText.value(kind, value.text()))));
        }
        return values;
    }

    static Map<String, Object> fields(Manifest.Limits limits) {
        Map<String, Object> fields = new LinkedHashMap<>();
        new TreeMap<>(limits.values()).forEach((kind, value) -> fields.put(kind.key(), kind.text(value)));
        return fields;
    }
}
