package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Promotes mirror topics and waits until they are writable. The cluster completes the promotion even if this command exits first. */
@Declaration(
        arguments = "NAME",
        summary = "make mirror topics writable once they have caught up",
        examples = "gokafka links promote old --topics 'orders*'",
        details = """
                [Promotes](docs/reference/links.md#promotion) the mirror topics that match `--topics PATTERNS`, either
                all of them or none. With `--force`, it reports what is lost.
                """)
public final class LinksPromoteCommand implements Command {
    @Parameter(
            names = "--topics",
            order = 1,
            placeholder = "PATTERNS",
            description = "Topics to promote, such as 'orders*,users', or '*' for all")
    private String topics = "";

    @Parameter(
            names = "--force",
            order = 2,
            description = "Do not wait for the source; records not yet copied are lost")
    private boolean force;

    @Parameter(names = "--cancel", order = 3, description = "Cancel a pending promotion")
    private boolean cancel;

    @Parameter(names = "--no-wait", order = 4, description = "Start the promotion without waiting for it to finish")
    private boolean noWait;

    @Parameter(
            names = "--deadline",
            order = 5,
            placeholder = "TIME",
            description = "How long to wait for the promotion (default: 10m)")
    private String deadline = "10m";

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String name = LinkOptions.name(invocation);
        if (LinkOptions.list(topics).isEmpty()) {
            throw CliException.usage(
                    "specify the topics to promote, such as --topics 'orders*', or --topics '*' for all");
        }
        if (force && cancel) {
            throw CliException.usage("--force and --cancel are mutually exclusive");
        }
        PromoteTopics.Mode mode = cancel
                ? PromoteTopics.Mode.CANCEL
                : force ? PromoteTopics.Mode.FORCE : PromoteTopics.Mode.WHEN_CAUGHT_UP;
        LinkWait wait = new LinkWait(invocation, LinkOptions.deadline(deadline));
        try (GokafkaClient client = connection.connect(invocation)) {
            var _ = client.brokers().list(); // discovers the other brokers, in case this one fails
            Set<String> named = Set.copyOf(client.links().promote(name, LinkOptions.list(topics), mode));
            // A matching topic that is not mirrored, or that the link has only just found, must not be left behind
            // unnoticed.
            Predicate<String> selected = cancel ? named::contains : LinkOptions.matching(topics);
            DescribeLinks.Link link = wait.until(
                    () -> client.links().describe(name),
                    seen -> cancel || noWait ? List.of() : waitsFor(only(selected, seen)));
            List<DescribeLinks.Topic> now = only(selected, link);
            output.showLine(
                    invocation.out(),
                    now.stream().map(LinksPromoteCommand::line).collect(Collectors.joining("\n")),
                    () -> now.stream().map(LinkJson::topic).toList());
            if (!cancel && !noWait) {
                explain(link, now, wait);
            }
            return noWait || (now.size() >= named.size() && now.stream().allMatch(this::hasSucceeded))
                    ? ExitCode.OK
                    : ExitCode.FAILED;
        }
    }

    private static List<DescribeLinks.Topic> only(Predicate<String> selected, DescribeLinks.Link link) {
        return link.topics().stream()
                .filter(topic -> selected.test(topic.name()))
                .toList();
    }

    /** With {@code --force}, the operator has accepted data loss. */
    private boolean hasSucceeded(DescribeLinks.Topic topic) {
        return cancel
                ? topic.state() == DescribeLinks.State.COPYING
                : topic.state() == DescribeLinks.State.PROMOTED && (force || !topic.needsOperator());
    }

    /** Does not wait for a promotion that needs an operator, as one with a stopped partition always does. */
    private List<String> waitsFor(List<DescribeLinks.Topic> now) {
        return now.stream()
                .filter(topic -> topic.state() == DescribeLinks.State.PROMOTING)
                .filter(topic -> force || !(topic.needsOperator() || hasStopped(topic)))
                .sorted(Comparator.comparingInt(topic -> topic.note().startsWith("waits") ? 0 : 1))
                .map(LinksPromoteCommand::line)
                .toList();
    }

    private static boolean hasStopped(DescribeLinks.Topic topic) {
        return !topic.note().isEmpty()
                && topic.partitions().stream().anyMatch(each -> each.state() == CopyStatus.State.STOPPED);
    }

    private void explain(DescribeLinks.Link link, List<DescribeLinks.Topic> now, LinkWait wait) {
        if (now.stream().anyMatch(topic -> topic.state() == DescribeLinks.State.PROMOTING)) {
            wait.tell(
                    "gokafka: the promotion will continue automatically once nothing blocks it; use --cancel to stop it");
        } else {
            LinkViews.reportNotCopied(wait.invocation(), link.notCopied());
        }
    }

    private static String line(DescribeLinks.Topic topic) {
        String state = switch (topic.state()) {
            case PROMOTED -> "promoted topic ";
            case PROMOTING -> "promoting topic ";
            case COPYING -> "still copying topic ";
            case NOT_COPIED -> "not copying topic ";
        };
        return state + topic.name() + (topic.note().isEmpty() ? "" : ": " + topic.note());
    }
}
