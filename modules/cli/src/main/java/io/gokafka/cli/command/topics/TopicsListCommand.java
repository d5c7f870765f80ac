package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(summary = "list topics", examples = "gokafka topics list")
public final class TopicsListCommand extends ClientCommand {
    @Parameter(names = "--internal", order = 1, description = "Include internal topics")
    private boolean internal;

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<Metadata.Topic> topics = client.topics().list().stream()
                    .filter(t -> internal || !TopicNames.isInternal(t.name()))
                    .toList();
            output.show(
                    invocation.out(),
                    () -> TopicViews.table(topics),
                    () -> topics.stream().map(TopicJson::of).toList());
        }
        return ExitCode.OK;
    }
}
