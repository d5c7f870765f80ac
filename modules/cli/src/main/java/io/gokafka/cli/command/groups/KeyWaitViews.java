package io.gokafka.cli.command.groups;

import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.OptionalLong;

/** The additions to {@link QueueViews} for a queue that is ordered by key. */
final class KeyWaitViews {
    /** Each line costs a fetch for its key. */
    private static final int MAX_LINES = 10;

    private KeyWaitViews() {}

    /** The partitions whose blocking keys are shown. */
    static List<QueueFigures> shown(List<QueueFigures> partitions) {
        return QueueSummary.byLongestLine(partitions).stream().limit(MAX_LINES).toList();
    }

    static String heading(QueueViews.Queue queue) {
        if (!queue.isOrderedByKey()) {
            return "";
        }
        OptionalLong blocked = QueueSummary.blocked(queue.partitions());
        return "\nOrder:        by key\nBlocked:      "
                + (blocked.isPresent()
                        ? Amounts.plural(blocked.getAsLong(), "job")
                                + " waiting for an earlier job with the same key (within the leaders' read-ahead)"
                        : "unknown while a partition has no worker or no leader");
    }

    static String lines(QueueViews.Queue queue) {
        List<QueueFigures> shown = shown(queue.partitions());
        if (shown.isEmpty()) {
            return "";
        }
        Table table = Table.of("TOPIC", "PARTITION", "BLOCKED", "LARGEST BACKLOG", "BLOCKING OFFSET", "KEY");
        StringBuilder notes = new StringBuilder();
        int more = QueueSummary.byLongestLine(queue.partitions()).size() - shown.size();
        if (more > 0) {
            notes.append("and " + more + " more; see --output json\n");
        }
        for (QueueFigures each : shown) {
            KeyWaits waits = each.keyWaits().orElseThrow();
            table.row(
                    each.topic(),
                    each.partition(),
                    waits.blocked(),
                    waits.longestLine(),
                    waits.blockingOffset(),
                    queue.blockingKey(each).map(KeyWaitViews::text).orElse(""));
            if (waits.holdsUpOthers()) {
                notes.append("One key is blocking the other keys in " + each.topic() + "-" + each.partition()
                        + ". Check the job at offset " + waits.blockingOffset() + " and its worker.\n");
            }
        }
        if (queue.blockingKeys().size() < shown.size()) {
            notes.append("Keys are shown only if you have permission to read the topic and the job can be fetched.\n");
        }
        return "\n" + table.render() + notes;
    }

    private static String text(BlockingKey key) {
        return (key.isBase64() ? "base64:" + key.text() : "'" + TerminalText.printable(key.text()) + "'")
                + (key.isCut() ? "..." : "");
    }
}
