package io.gokafka.cli.command.schedules;

import io.gokafka.api.request.CancelSchedule.Outcome;
import io.gokafka.cli.text.JsonWriter;
import java.util.Locale;

/** What {@code schedules cancel} has done with one key. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Cancellation(byte[] key, Outcome outcome, boolean isDryRun) {
    boolean hasSucceeded() {
        return outcome == Outcome.CANCELLED;
    }

    String text() {
        String name = ScheduleViews.key(key);
        return switch (outcome) {
            case CANCELLED -> (isDryRun ? "would cancel " : "cancelled ") + name;
            case NOT_WAITING ->
                "nothing was cancelled for " + name
                        + ": the record was delivered, cancelled before, or never scheduled";
            case UNCERTAIN ->
                "no record waits for " + name
                        + " now, but the record may have been delivered first; look in the target topic";
        };
    }

    void json(JsonWriter json) {
        String name =
                isDryRun && hasSucceeded() ? "would_cancel" : outcome.name().toLowerCase(Locale.ROOT);
        ScheduleViews.key(json.object(), key).field("outcome", name).endObject();
    }
}
