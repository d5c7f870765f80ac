package io.gokafka.cli.command.shared;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.admin.DeletionRisk;
import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.Terminal;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks for confirmation before records are deleted. It never asks without a terminal. */
public final class Confirmation {
    /** Confirms everything, for a script that runs at a terminal. */
    public static final String VARIABLE = "GOKAFKA_YES";

    private final ConnectionOptions connection;
    private final OutputOptions output;

    @Parameter(
            names = {"--yes", "-y"},
            order = 70,
            description = "Skip the confirmation prompt before deleting records (or set " + VARIABLE + "=1)")
    private boolean yes;

    /** Takes the command's other options. */
    public Confirmation(ConnectionOptions connection, OutputOptions output) {
        this.connection = connection;
        this.output = output;
    }

    /** Whether there is someone to ask. Some CI systems give their jobs a terminal, but also set {@code CI}. */
    public boolean isWanted(Invocation invocation) {
        Terminal terminal = invocation.terminal();
        return !yes
                && terminal.isAttended()
                && !output.isJson()
                && Stream.of(VARIABLE, "CI")
                        .flatMap(name -> terminal.variable(name).stream())
                        .allMatch(value -> value.matches("0|false|no"));
    }

    /** Asks for confirmation if new settings would delete existing records. {@code changes} are shown before the question. */
    public void askIfLossy(
            Invocation invocation, GokafkaClient client, List<DeletionRisk> risks, List<String> changes) {
        if (!isWanted(invocation)) {
            return;
        }
        RecordLoss loss = new ClientAccess(client).lossOf(risks);
        if (loss.isPossible()) {
            changes.forEach(line -> invocation.err().println(TerminalText.printable(line)));
            ask(invocation, client, risks.stream().map(DeletionRisk::topic).toList(), loss::text);
        }
    }

    /**
     * Throws {@link CliException} unless the user confirms and the topics have not been replaced in the meantime. {@code deleted} is
     * computed only if the question is asked.
     */
    public void ask(Invocation invocation, GokafkaClient client, Collection<String> topics, Supplier<String> deleted) {
        if (!isWanted(invocation)) {
            return;
        }
        Set<UUID> asked = idsOf(client, topics);
        invocation.out().flush();
        invocation
                .err()
                .print(TerminalText.printable("In " + connection.label(invocation, client)
                                + ", this will permanently delete " + deleted.get())
                        + ".\nContinue? [y/N] ");
        invocation.err().flush();
        try {
            String answer = new BufferedReader(
                            new InputStreamReader(invocation.terminal().in(), StandardCharsets.UTF_8))
                    .readLine();
            if (answer == null || !answer.strip().matches("(?i)y|yes")) {
                throw CliException.failed("nothing was changed; to proceed, answer y or pass --yes");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!asked.equals(idsOf(client, topics))) {
            throw CliException.failed(
                    "a topic was deleted or re-created while waiting for confirmation, so nothing was changed; run the command again");
        }
    }

    private static Set<UUID> idsOf(GokafkaClient client, Collection<String> topics) {
        return client.ask(new Metadata(List.copyOf(topics), false, false)).topics().stream()
                .map(Metadata.Topic::id)
                .collect(Collectors.toSet());
    }
}
