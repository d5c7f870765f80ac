package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.TopicPartition;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(
        arguments = "NAME",
        summary = "resume a paused link and retry stopped partitions",
        examples = "gokafka links resume old",
        details = "The manual explains [why a partition stops](docs/incidents/links.md#when-a-link-stops).")
public final class LinksResumeCommand implements Command {
    @Parameter(
            names = "--topics",
            order = 1,
            placeholder = "PATTERNS",
            description = "Topics whose stopped partitions to retry (default: all)")
    private String topics = "";

    @Parameter(
            names = "--accept-gaps",
            order = 2,
            description = "Skip records that the source deleted before they were copied")
    private boolean acceptGaps;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = LinkOptions.name(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            List<TopicPartition> gaps = client.links().resume(name, LinkOptions.list(topics), acceptGaps);
            output.showLine(
                    invocation.out(),
                    "resumed link " + name
                            + (acceptGaps ? "; accepted gaps in " + (gaps.isEmpty() ? "no partitions" : gaps) : ""),
                    () -> new ResumedJson(name, gaps));
        }
        return ExitCode.OK;
    }

    private record ResumedJson(String resumed, List<TopicPartition> acceptedGaps) {}
}
