package io.gokafka.cli.command.shared;

import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.broker.admin.SettingsPreview;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The old and new values of a change, as text and JSON. */
public final class PreviewViews {
    private PreviewViews() {}

    /** An indented line for each setting. */
    public static List<String> lines(SettingsPreview preview) {
        return preview.differences().stream().map(each -> "  " + each.text()).toList();
    }

    /** {@code loss} is present for a dry run. */
    public static String text(String heading, List<String> lines, Optional<RecordLoss> loss) {
        return heading
                + lines.stream().map(line -> "\n" + line).collect(Collectors.joining())
                + loss.map(lost -> "\n" + dryRun(lost)).orElse("");
    }

    /** The last line of a dry run. */
    public static String dryRun(RecordLoss loss) {
        return "nothing was changed" + (loss.isPossible() ? "; the change would delete " + loss.text() : "");
    }

    private record PreviewJson(
            List<SettingJson> settings, Optional<Long> deletedRecords, Optional<Integer> uncountedPartitions) {}

    private record SettingJson(String name, String from, String to) {}

    /** The keys to merge into a command's own view. */
    public static Object json(SettingsPreview preview, Optional<RecordLoss> loss) {
        return new PreviewJson(
                preview.differences().stream()
                        .map(each -> new SettingJson(each.name(), each.before(), each.after()))
                        .toList(),
                loss.map(RecordLoss::records),
                loss.map(RecordLoss::uncounted));
    }
}
