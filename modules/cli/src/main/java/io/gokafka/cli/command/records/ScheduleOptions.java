package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.args.Values;
import io.gokafka.cli.error.CliException;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code produce} flags that give records a due time. */
final class ScheduleOptions {
    static final String NO_TOMBSTONE =
            "a tombstone cannot be scheduled, because a null value cancels the key's schedule immediately;"
                    + " omit the delivery time to cancel it, or schedule a value that marks the deletion";

    @Parameter(
            names = "--deliver-at",
            order = 30,
            placeholder = "TIME",
            description = "Delivery time for records in a schedule topic, such as 2027-03-01T09:00:00Z")
    private @Nullable String time;

    @Parameter(
            names = "--deliver-in",
            order = 31,
            placeholder = "SPAN",
            description = "Delivery delay for each record in a schedule topic, such as 90s or 3d")
    private @Nullable String span;

    /** Supplies each record's headers. A delay is measured per record, because a pipe can stay open for days. */
    Supplier<List<Header>> headers(List<Header> others, InstantSource clock) {
        boolean hasHeader = others.stream().anyMatch(header -> header.key().equals(ScheduledRecords.DELIVER_AT));
        if ((time != null && span != null) || (isUsed() && hasHeader)) {
            throw CliException.usage("--deliver-at, --deliver-in and the deliver-at header are mutually exclusive");
        }
        if (span != null) {
            Duration delay = delay(span);
            return () -> withTime(others, clock.instant().plus(delay));
        }
        List<Header> all = time == null ? others : withTime(others, Instant.ofEpochMilli(Values.dueTime(flag(), time)));
        return () -> all;
    }

    void checkTombstone() {
        if (isUsed()) {
            throw CliException.usage(NO_TOMBSTONE);
        }
    }

    void checkKeys(boolean hasKeys) {
        if (isUsed() && !hasKeys) {
            throw CliException.usage(
                    flag() + " requires a key for every record; add --key, --key-separator or --input json");
        }
    }

    /** An ordinary topic ignores the header, and a producer would auto-create a missing topic as an ordinary one. */
    void checkTopic(GokafkaClient client, String topic) {
        if (!isUsed()) {
            return;
        }
        try {
            if (ScheduledRecords.targetOf(client.topics().describe(topic).configs())
                    .isEmpty()) {
                throw rejection("topic " + topic + " would deliver the records immediately", topic + ".later", topic);
            }
        } catch (RequestException e) {
            throw e.code() == ErrorCode.UNKNOWN_TOPIC
                    ? rejection("topic " + topic + " does not exist", topic, "TARGET")
                    : e;
        }
    }

    private CliException rejection(String cause, String topic, String target) {
        return CliException.failed(flag() + " requires a schedule topic, but " + cause
                + "; nothing was written. Use a topic listed by 'gokafka schedules list', or run: gokafka topics create "
                + topic + " --config cleanup.policy=compact --config schedule.target=" + target);
    }

    boolean isUsed() {
        return time != null || span != null;
    }

    private String flag() {
        return time != null ? "--deliver-at" : "--deliver-in";
    }

    /** Requires a unit, because a bare number would mean milliseconds and deliver the record too early. */
    private static Duration delay(String text) {
        if (!text.matches("\\d{1,11}(ms|s|m|min|h|d)")) {
            throw CliException.usage(
                    "--deliver-in must be a whole number with a unit (ms, s, m, h or d), such as 90s or 3d, not '"
                            + text + "'");
        }
        return Quantities.duration(text);
    }

    private static List<Header> withTime(List<Header> others, Instant due) {
        return Stream.concat(others.stream(), Stream.of(ScheduledRecords.deliverAt(due)))
                .toList();
    }
}
