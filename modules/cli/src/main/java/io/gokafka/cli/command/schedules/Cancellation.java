package io.gokafka.cli.command.schedules;

import io.gokafka.api.request.CancelSchedule.Outcome;
import io.gokafka.cli.text.Json;
import java.util.Locale;
import java.util.Map;

/** The outcome of {@code schedules cancel} for one key. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Cancellation(byte[] key, Outcome outcome, boolean isDryRun) {
    boolean hasSucceeded() {
        return outcome == Outcome.CANCELLED;
    }

    String text() {
        String name = ScheduleViews.key(key);
        return switch (outcome) {
            case CANCELLED -> (isDryRun ? "would cancel " : "canceled ") + name;
            case NOT_WAITING ->
                "nothing to cancel for " + name
                        + ": the record was already delivered or canceled, or was never scheduled";
            case UNCERTAIN ->
                "no record is waiting for " + name
                        + " now, but it may have been delivered before the cancellation; check the target topic";
        };
    }

    Object json() {
        String name =
                isDryRun && hasSucceeded() ? "would_cancel" : outcome.name().toLowerCase(Locale.ROOT);
        return Json.merge(ScheduleViews.keyJson(key), Map.of("outcome", name));
    }
}
