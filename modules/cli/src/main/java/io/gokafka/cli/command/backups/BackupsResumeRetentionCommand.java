package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "resume retention on restored topics, deleting expired records",
        examples = {"gokafka backups resume-retention", "gokafka backups resume-retention --topics orders,payments"})
public final class BackupsResumeRetentionCommand extends ClientCommand {
    @Parameter(
            names = "--topics",
            order = 1,
            placeholder = "NAMES",
            description = "Comma-separated topics to resume (default: all restored topics)")
    private @Nullable String topics;

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        List<String> wanted = BackupsRestoreCommand.names(topics);
        try (GokafkaClient client = connection.connect(invocation)) {
            List<String> resumed = client.backups().resumeRetention(wanted);
            output.showLine(
                    invocation.out(),
                    resumed.isEmpty()
                            ? "retention was not paused"
                            : "resumed retention on " + Amounts.plural(resumed.size(), "topic"),
                    () -> resumed);
        }
        return ExitCode.OK;
    }
}
