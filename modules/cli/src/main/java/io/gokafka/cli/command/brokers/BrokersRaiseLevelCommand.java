package io.gokafka.cli.command.brokers;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[LEVEL]",
        summary = "finalize an upgrade by permanently raising a held feature level",
        examples = {"gokafka brokers raise-level --dry-run", "gokafka brokers raise-level"},
        details = """
                Permanently raises a [held feature level](docs/operations/upgrading.md#upgrade-with-the-option-to-roll-back), by
                default to the highest level that any broker supports. Every broker must be reachable and support that
                level.
                """)
public final class BrokersRaiseLevelCommand extends ClientCommand {
    @Parameter(names = "--dry-run", order = 1, description = "Only check that every broker supports the level")
    private boolean dryRun;

    @Override
    public ExitCode run(Invocation invocation) {
        OptionalInt level = parse(invocation.plain().next());
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            RaiseFeatureLevel.Result result = client.brokers().raiseFeatureLevel(level, dryRun);
            output.showLine(
                    invocation.out(),
                    sentence(result),
                    () -> new RaisedJson(result.previousLevel(), result.level(), dryRun));
        }
        return ExitCode.OK;
    }

    private static OptionalInt parse(@Nullable String text) {
        if (text == null) {
            return OptionalInt.empty();
        }
        if (!text.matches("[0-9]{1,9}")) {
            throw CliException.usage(
                    "LEVEL must be a whole number, not '" + text + "'; 'gokafka brokers list' shows the levels");
        }
        return OptionalInt.of(Integer.parseInt(text));
    }

    private String sentence(RaiseFeatureLevel.Result result) {
        if (result.level() == result.previousLevel()) {
            return "the cluster is already at feature level " + result.level();
        }
        return (dryRun ? "would raise" : "raised") + " the feature level from " + result.previousLevel() + " to "
                + result.level();
    }

    private record RaisedJson(int previousLevel, int featureLevel, boolean dryRun) {}
}
