package io.gokafka.cli.command.security;

import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Map;

@Declaration(
        arguments = "PREFIX",
        summary = "remove all limits from a prefix",
        examples = "gokafka limits remove 'shop.*'")
public final class LimitsRemoveCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String prefix = LimitsSetCommand.prefixOf(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            boolean hadLimits = client.access().prefixLimits().stream()
                    .anyMatch(each -> each.prefix().equals(prefix));
            // Send the request even if no limits are listed, so that a user who may not see the prefix gets the
            // permission error.
            client.access()
                    .alterPrefixLimits(new AlterPrefixLimits(prefix, Map.of(), List.of(PrefixLimit.values()), false));
            if (!hadLimits) {
                throw CliException.failed("prefix '" + prefix + "*' has no limits; see 'gokafka limits list'");
            }
            output.showLine(
                    invocation.out(),
                    "removed all limits from '" + prefix + "*'",
                    () -> Map.of("removed", prefix + "*"));
        }
        return ExitCode.OK;
    }
}
