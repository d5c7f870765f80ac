package io.gokafka.cli.command.brokers;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.Terminal;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.time.Duration;

@Declaration(
        summary = "show cluster health and anything that needs attention",
        examples = {"gokafka status", "gokafka status --watch"},
        details = """
                Shows brokers, offline and under-replicated partitions, throughput, disk usage, reassignments and their
                remaining time, the five longest queues, lost jobs, and anything that needs attention.
                """)
public final class StatusCommand extends ClientCommand {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Parameter(names = "--watch", order = 1, description = "Refresh every two seconds until Ctrl-C")
    private boolean watch;

    private String name = "";

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            // This also discovers the other brokers, so that --watch survives the loss of this one.
            name = client.brokers().cluster().clusterName();
            show(invocation.out(), client.brokers().status());
            while (watch) {
                Thread.sleep(INTERVAL);
                showAgain(invocation, client);
            }
        }
        return ExitCode.OK;
    }

    /** Outages are what people watch for, so they do not end the command. */
    private void showAgain(Invocation invocation, GokafkaClient client) {
        try {
            show(invocation.out(), client.brokers().status());
        } catch (OperationTimeoutException e) {
            invocation.err().println("gokafka: no broker is responding; retrying");
        }
    }

    private void show(Output out, DescribeStatus.Result status) {
        if (watch && !output.isJson()) {
            out.text(Terminal.outputIsTerminal() ? CLEAR_SCREEN : "\n");
        }
        output.showLine(
                out,
                (name.isEmpty() ? "" : "Name:       " + name + "\n") + StatusViews.text(status),
                () -> StatusJson.of(status));
        out.flush();
    }
}
