package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

/** Deletes a link. */
public final class LinksDeleteCommand implements Command {
    @Parameter(
            names = "--delete-copies",
            order = 1,
            description = "Permanently delete the topics that are not promoted")
    private boolean deleteCopies;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = LinkOptions.name(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            client.links().delete(name, deleteCopies);
        }
        return LinkViews.changed(output, invocation, "deleted", name);
    }
}
