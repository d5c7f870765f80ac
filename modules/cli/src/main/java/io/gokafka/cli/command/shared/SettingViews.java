package io.gokafka.cli.command.shared;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Settings as text and JSON. */
public final class SettingViews {
    private SettingViews() {}

    /** Where a value comes from. */
    static String source(DescribeConfig.Entry setting) {
        return setting.source().name().toLowerCase(Locale.ROOT);
    }

    /** The settings that have been changed, on one line. */
    public static String changed(List<DescribeConfig.Entry> settings) {
        String changed = settings.stream()
                .filter(s -> s.source() != DescribeConfig.Source.DEFAULT)
                .map(s -> s.name() + "=" + TerminalText.printable(s.value().orElse("")) + " (" + source(s) + ")")
                .collect(Collectors.joining(", "));
        return changed.isEmpty() ? "defaults" : changed;
    }

    public static Table table(List<DescribeConfig.Entry> settings) {
        Table table = Table.of("SETTING", "VALUE", "SOURCE");
        settings.forEach(s -> table.row(s.name(), s.value().orElse(""), source(s)));
        return table;
    }

    /** A setting in JSON. */
    public record SettingJson(String name, @Nullable String value, String source, String type, String documentation) {}

    public static List<SettingJson> json(List<DescribeConfig.Entry> settings) {
        return settings.stream()
                .map(setting -> new SettingJson(
                        setting.name(),
                        setting.value().orElse(null),
                        source(setting),
                        setting.type().name().toLowerCase(Locale.ROOT),
                        setting.documentation()))
                .toList();
    }
}
