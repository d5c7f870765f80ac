package io.gokafka.cli.command.backups;

import io.gokafka.api.request.DescribeBackups;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Progress;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Waits for a backup or restore that the brokers run in the background. */
record BackupWait(Invocation invocation, GokafkaClient client) {
    /** Includes the time that the brokers wait for the store. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Most problems, such as a leader change, clear up before they are worth reporting. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    /** Returns the first state in which the work has finished. */
    DescribeBackups.Result until(
            String what,
            Predicate<DescribeBackups.Result> hasEnded,
            Function<DescribeBackups.Result, Optional<DescribeBackups.Progress>> progressOf)
            throws InterruptedException {
        Progress progress = newProgress(invocation);
        String problem = "";
        Duration printAt = Duration.ZERO;
        try {
            while (true) {
                DescribeBackups.Result state = client.backups().describe();
                if (hasEnded.test(state)) {
                    return state;
                }
                DescribeBackups.Progress now =
                        progressOf.apply(state).orElse(new DescribeBackups.Progress(0, 0, "", false));
                progress.update(what, now.bytes(), now.totalBytes());
                if (!now.problem().equals(problem)) {
                    problem = now.problem();
                    printAt = progress.elapsed().plus(QUIET);
                } else if (!problem.isEmpty() && progress.elapsed().compareTo(printAt) >= 0) {
                    progress.end();
                    invocation.err().println("waiting: " + TerminalText.printable(problem));
                    printAt = printAt.plusMinutes(1);
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } finally {
            progress.end();
        }
    }

    static Progress newProgress(Invocation invocation) {
        return new Progress(invocation.err(), Terminal.errorIsTerminal(), System::nanoTime);
    }
}
