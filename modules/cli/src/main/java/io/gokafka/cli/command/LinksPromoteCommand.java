package io.gokafka.cli.command;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Texts;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Promotes copies, and waits until they are writable. The cluster completes a promotion also when this command ends first. */
final class LinksPromoteCommand implements Command {
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration REPORT = Duration.ofSeconds(3);

    @Parameter(
            names = "--topics",
            order = 1,
            placeholder = "PATTERNS",
            description = "Topics to promote, as 'orders*,users'; '*' for all")
    private String topics = "";

    @Parameter(
            names = "--force",
            order = 2,
            description = "Do not wait for the source; records that are not copied are lost")
    private boolean force;

    @Parameter(names = "--cancel", order = 3, description = "Cancel a promotion that still waits")
    private boolean cancel;

    @Parameter(names = "--no-wait", order = 4, description = "Only begin the promotion")
    private boolean noWait;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String name = LinkOptions.name(invocation);
        if (LinkOptions.list(topics).isEmpty()) {
            throw CliException.usage("name the topics to promote: --topics 'orders*', or --topics '*' for all");
        }
        if (force && cancel) {
            throw CliException.usage("--force and --cancel exclude each other");
        }
        PromoteTopics.Mode mode = cancel
                ? PromoteTopics.Mode.CANCEL
                : force ? PromoteTopics.Mode.FORCE : PromoteTopics.Mode.WHEN_CAUGHT_UP;
        try (GokafkaClient client = connection.connect(invocation)) {
            var _ = client.brokers().list(); // so it goes on through the others when this broker ends
            Set<String> named = Set.copyOf(client.links().promote(name, LinkOptions.list(topics), mode));
            // A matching topic that is not copied, or that the link finds only now, must not be left behind unseen.
            Predicate<String> meant = cancel ? named::contains : LinkOptions.matching(topics);
            Supplier<List<DescribeLinks.Topic>> look = () -> client.links().describe(name).topics().stream()
                    .filter(topic -> meant.test(topic.name()))
                    .toList();
            List<DescribeLinks.Topic> now = cancel || noWait ? look.get() : await(look, invocation);
            output.showLine(
                    invocation.out(),
                    now.stream().map(LinksPromoteCommand::line).collect(Collectors.joining("\n")),
                    json -> LinkViews.json(json, now.stream()));
            DescribeLinks.State wanted = cancel ? DescribeLinks.State.COPYING : DescribeLinks.State.PROMOTED;
            return noWait || (now.size() >= named.size() && now.stream().allMatch(topic -> topic.state() == wanted))
                    ? ExitCode.OK
                    : ExitCode.FAILED;
        }
    }

    /** Does not wait for a topic that only an operator can help. */
    private List<DescribeLinks.Topic> await(Supplier<List<DescribeLinks.Topic>> look, Invocation invocation)
            throws InterruptedException {
        for (long looks = 1; ; looks++) {
            List<DescribeLinks.Topic> now = look.get();
            List<DescribeLinks.Topic> waiting = now.stream()
                    .filter(topic -> topic.state() == DescribeLinks.State.PROMOTING)
                    .filter(topic -> force
                            || topic.note().isEmpty()
                            || topic.partitions().stream().noneMatch(each -> each.state() == CopyStatus.State.STOPPED))
                    .toList();
            if (waiting.isEmpty()) {
                return now;
            }
            if (looks % REPORT.dividedBy(LOOK) == 0) {
                invocation
                        .terminal()
                        .err()
                        .println(Texts.printable(line(waiting.getFirst()))
                                + (waiting.size() > 1 ? " (and " + (waiting.size() - 1) + " more)" : ""));
            }
            Thread.sleep(LOOK);
        }
    }

    private static String line(DescribeLinks.Topic topic) {
        String state = switch (topic.state()) {
            case PROMOTED -> "promoted topic ";
            case PROMOTING -> "promoting topic ";
            case COPYING -> "still copying topic ";
            case NOT_COPIED -> "not copied topic ";
        };
        return state + topic.name() + (topic.note().isEmpty() ? "" : ": " + topic.note());
    }
}
