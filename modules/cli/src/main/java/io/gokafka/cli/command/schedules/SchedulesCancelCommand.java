package io.gokafka.cli.command.schedules;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.CancelSchedule.Outcome;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Cancels scheduled records. Succeeds only when a record of each key was cancelled. */
public final class SchedulesCancelCommand extends ClientCommand {
    @ParametersDelegate
    private final KeyOptions keyOptions = new KeyOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String topic = TargetOptions.checkedTopic(invocation.plain().required("TOPIC"));
        Set<String> typed = new LinkedHashSet<>();
        do {
            typed.add(invocation.plain().required("KEY"));
        } while (invocation.plain().left() > 0);
        List<byte[]> keys = typed.stream().map(keyOptions::bytes).toList();
        Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
        try (GokafkaClient client = connection.connect(invocation)) {
            output.each(invocation.out(), keys, key -> {
                Outcome outcome = client.schedules().cancel(topic, key);
                outcomes.add(outcome);
                show(invocation, key, outcome);
            });
        }
        return outcomes.equals(Set.of(Outcome.CANCELLED)) ? ExitCode.OK : ExitCode.FAILED;
    }

    private void show(Invocation invocation, byte[] key, Outcome outcome) {
        String name = ScheduleViews.key(key);
        String text = switch (outcome) {
            case CANCELLED -> "cancelled " + name;
            case NOT_WAITING ->
                "nothing was cancelled for " + name
                        + ": the record was delivered, cancelled before, or never scheduled";
            case UNCERTAIN ->
                "no record waits for " + name
                        + " now, but the record may have been delivered first; look in the target topic";
        };
        if (outcome == Outcome.CANCELLED || output.isJson()) {
            output.showLine(
                    invocation.out(),
                    text,
                    json -> ScheduleViews.key(json.object(), key)
                            .field("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .endObject());
        } else {
            invocation.err().println("gokafka: " + text);
        }
    }
}
