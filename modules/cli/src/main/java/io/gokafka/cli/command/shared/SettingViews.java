package io.gokafka.cli.command.shared;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.text.JsonWriter;
import io.gokafka.cli.text.Table;
import io.gokafka.cli.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Settings as text and JSON. */
public final class SettingViews {
    private SettingViews() {}

    /** Where a value comes from. */
    static String source(DescribeConfig.Entry setting) {
        return setting.source().name().toLowerCase(Locale.ROOT);
    }

    /** Those that somebody has set, on one line. */
    public static String changed(List<DescribeConfig.Entry> settings) {
        String changed = settings.stream()
                .filter(s -> s.source() != DescribeConfig.Source.DEFAULT)
                .map(s -> s.name() + "=" + Texts.printable(s.value().orElse("")) + " (" + source(s) + ")")
                .collect(Collectors.joining(", "));
        return changed.isEmpty() ? "defaults" : changed;
    }

    public static void json(JsonWriter json, DescribeConfig.Entry setting) {
        json.object()
                .field("name", setting.name())
                .field("value", setting.value().orElse(null))
                .field("source", source(setting))
                .field("type", setting.type().name().toLowerCase(Locale.ROOT))
                .field("documentation", setting.documentation())
                .endObject();
    }

    public static Table table(List<DescribeConfig.Entry> settings) {
        Table table = Table.of("SETTING", "VALUE", "SOURCE");
        settings.forEach(s -> table.row(s.name(), s.value().orElse(""), source(s)));
        return table;
    }

    public static void json(JsonWriter json, List<DescribeConfig.Entry> settings) {
        json.array();
        settings.forEach(s -> json(json, s));
        json.endArray();
    }
}
