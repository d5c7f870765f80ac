package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.Terminal;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.time.Duration;

@Declaration(
        arguments = "NAME",
        summary = "show a link's topics, lag, throughput, time remaining and problems",
        examples = "gokafka links status old --watch")
public final class LinksStatusCommand implements Command {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Parameter(names = "--watch", order = 1, description = "Refresh every two seconds until Ctrl-C")
    private boolean watch;

    @Parameter(names = "--partitions", order = 2, description = "Show individual partitions")
    private boolean byPartition;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String name = LinkOptions.name(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            if (watch) {
                var _ = client.brokers().list(); // discovers the other brokers, in case this one fails
            }
            show(invocation.out(), client.links().describe(name));
            while (watch) {
                Thread.sleep(INTERVAL);
                try {
                    show(invocation.out(), client.links().describe(name));
                } catch (OperationTimeoutException e) {
                    invocation.terminal().err().println("gokafka: no broker is responding; retrying");
                }
            }
        }
        return ExitCode.OK;
    }

    private void show(Output out, DescribeLinks.Link link) {
        if (watch && !output.isJson()) {
            out.text(Terminal.outputIsTerminal() ? CLEAR_SCREEN : "\n");
        }
        output.showLine(out, LinkViews.text(link, byPartition), () -> LinkJson.withTopics(link));
        out.flush();
    }
}
