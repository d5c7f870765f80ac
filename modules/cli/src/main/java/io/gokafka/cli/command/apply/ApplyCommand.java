package io.gokafka.cli.command.apply;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.DeletionRisk;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Confirmation;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.PreviewViews;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.BrokenPipeException;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.ManifestReader;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Texts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes a cluster match a file. A run is not atomic, and a second run finishes an interrupted run. */
@Declaration(
        arguments = "FILE",
        summary = "create and change topics, queues, users, ACLs and quotas from a YAML file",
        examples = {"gokafka apply cluster.yaml --dry-run", "gokafka apply cluster.yaml"},
        details = """
                The whole [file](docs/operations/apply.md) is checked before the first change. No topic, queue or user
                is ever deleted, and a second run changes nothing. Some changes [need a
                flag](docs/operations/apply.md#what-needs-a-flag). FILE may be `-` for standard input. `gokafka export`
                prints such a file:

                    topics:
                      orders: {partitions: 12, config: {retention.ms: 7d}}
                    queues:
                      mailer: {topic: mails, attempts: 8}
                    users:
                      billing:
                        password-file: secrets/billing
                        allow:
                          - {topic: "orders*", operations: [read]}
                        quotas: {consumer_byte_rate: 10MiB}
                """)
public final class ApplyCommand extends ClientCommand {
    private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(30);

    @Parameter(names = "--dry-run", order = 1, description = "Only show the differences")
    private boolean dryRun;

    @Parameter(names = "--check", order = 2, description = "The same, with exit code 1 when the cluster differs")
    private boolean checks;

    @ParametersDelegate
    private final ApplyOptions options = new ApplyOptions();

    @ParametersDelegate
    private final Confirmation confirmation = new Confirmation(connection, output);

    /** As the command without flags, for {@code cluster --apply}. */
    public static void applyAt(HostPort broker, Optional<Path> login, Manifest manifest, Invocation invocation)
            throws InterruptedException {
        ApplyCommand command = new ApplyCommand();
        login.ifPresent(command.connection::properties);
        command.connection.bootstrap(broker.toString());
        var _ = command.apply(manifest, invocation);
    }

    @Override
    public ExitCode run(Invocation invocation) throws IOException, InterruptedException {
        String file = invocation.plain().last("FILE");
        return apply(
                file.equals("-")
                        ? ManifestReader.read(
                                Path.of("standard input"), invocation.terminal().in())
                        : ManifestReader.read(Path.of(file)),
                invocation);
    }

    private ExitCode apply(Manifest manifest, Invocation invocation) throws InterruptedException {
        Consumer<String> warnings = text -> invocation.err().println("warning: " + Texts.printable(text));
        try (GokafkaClient client = connection.connect(invocation, USUAL_TIMEOUT)) {
            boolean onlyShows = dryRun || checks;
            List<Step> steps = new Planner(client, options, warnings)
                    .plan(
                            manifest,
                            onlyShows ? Duration.ZERO : connection.timeout().orElse(USUAL_TIMEOUT));
            String cluster = connection.label(invocation, client);
            List<DeletionRisk> risks =
                    steps.stream().flatMap(step -> step.risks().stream()).toList();
            List<String> objections = options.forces()
                    ? List.of()
                    : steps.stream()
                            .flatMap(step -> step.objections().stream().map(why -> step.place() + ": " + why))
                            .toList();
            if (steps.isEmpty()) {
                summarise(invocation, cluster + " matches the file; nothing was changed", steps, objections, false);
                return ExitCode.OK;
            }
            if (onlyShows || !objections.isEmpty()) {
                steps.forEach(step -> print(invocation, step));
                summarise(
                        invocation,
                        Amounts.plural(steps.size(), "change") + " for " + cluster + "; "
                                + PreviewViews.dryRun(new ClientAccess(client).lossOf(risks)),
                        steps,
                        objections,
                        false);
                objections.forEach(why ->
                        invocation.err().println("gokafka: needs 'gokafka apply --force': " + Texts.printable(why)));
                if (!onlyShows) {
                    throw CliException.failed(
                            "the file was not applied; correct the file, or run 'gokafka apply' with --force");
                }
                return checks ? ExitCode.FAILED : ExitCode.OK;
            }
            confirmation.askIfLossy(
                    invocation,
                    client,
                    risks,
                    lines(steps.stream().filter(step -> !step.risks().isEmpty()).toList()));
            carryOut(invocation, steps);
            summarise(
                    invocation,
                    "made " + Amounts.plural(steps.size(), "change") + " in " + cluster,
                    steps,
                    objections,
                    true);
        }
        return ExitCode.OK;
    }

    /** A step is printed when it is done, so the output of a killed run is true too. */
    private void carryOut(Invocation invocation, List<Step> steps) {
        for (int done = 0; done < steps.size(); done++) {
            Step step = steps.get(done);
            try {
                step.action().run();
            } catch (RequestException | OperationTimeoutException | CliException e) {
                ErrorReport report = ErrorReport.of(e);
                throw CliException.of(
                        report.exitCode(),
                        step.place() + ": " + report.message() + "; " + done + " of "
                                + Amounts.plural(steps.size(), "change") + " made; run the command again for the rest",
                        e);
            }
            try {
                print(invocation, step);
            } catch (BrokenPipeException _) {
                // A reader such as "head" must not end the run with success halfway.
            }
        }
    }

    private void print(Invocation invocation, Step step) {
        if (!output.isJson()) {
            step.lines().forEach(line -> invocation.out().line(Texts.printable(line)));
            invocation.out().flush();
        }
    }

    private void summarise(
            Invocation invocation, String text, List<Step> steps, List<String> objections, boolean hasChanged) {
        output.showLine(
                invocation.out(),
                text,
                json -> json.object()
                        .name("changed")
                        .value(hasChanged)
                        .field("changes", steps.size())
                        .strings("diff", lines(steps))
                        .strings("needsForce", objections)
                        .endObject());
        invocation.out().flush();
    }

    private static List<String> lines(List<Step> steps) {
        return steps.stream().flatMap(step -> step.lines().stream()).toList();
    }
}
