package io.gokafka.cli.command.queues;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.work.QueueWorker;
import io.gokafka.cli.work.WorkPlan;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME -- COMMAND...",
        summary = "run a command for each job of a queue",
        examples = {
            "gokafka queues work mailer -- ./send-mail.sh",
            "gokafka queues work thumbnails --concurrency 8 --job-timeout 10m -- python3 resize.py --width 200"
        },
        details = """
                The command gets the job's value on standard input, and its arguments exactly as given, without a shell.
                Its output goes to the worker's. Its exit code settles the job:

                - 0 accepts it.
                - 65 (`EX_DATAERR`) rejects it, so it becomes a dead letter without further attempts.
                - Any other code, a signal or `--job-timeout` fails the attempt, and the job is retried after the queue's
                  backoff. A dead letter's reason has the exit code and the end of the last attempt's standard error.

                If the command cannot be started, the job goes back to the queue without using an attempt, and the
                worker exits with 1.

                The rest of the job is in the environment:

                - `GOKAFKA_JOB_QUEUE`, `GOKAFKA_JOB_TOPIC`, `GOKAFKA_JOB_PARTITION`, `GOKAFKA_JOB_OFFSET`,
                  `GOKAFKA_JOB_TIMESTAMP` (ms) and `GOKAFKA_JOB_ATTEMPT` (from 1).
                - `GOKAFKA_JOB_KEY`, and one variable per header: `trace-id` becomes `GOKAFKA_JOB_HEADER_TRACE_ID`, and the
                  last header with that name wins. They are set only for UTF-8 text without NUL bytes, up to 16 KiB in
                  total.
                - `GOKAFKA_JOB_JSON` has the key and all headers, including binary ones, as in `consume --output json`
                  but without the value. Above 8 KiB, `GOKAFKA_JOB_JSON_FILE` names a temporary file with it instead.
                - `GOKAFKA_JOB_VALUE_IS_NULL` is `1` for a null value, whose input is empty.

                The worker receives only as many jobs as it can start, renews their locks, and waits out broker
                restarts and outages. If a lock is lost or cannot be renewed in time, it stops the command so that the job
                does not run twice at once. Use a longer `--lock` to keep commands running through longer outages. A
                command is stopped by sending SIGTERM to it and its child processes, then SIGKILL within 5 s.

                On SIGTERM or Ctrl-C, the worker takes no more jobs, and exits when the current ones are finished. A
                second Ctrl-C stops them. Under systemd, set `KillMode=mixed` so that only the worker gets the signal. On
                systems without util-linux's `setsid` and `setpriv`, such as macOS and Windows, Ctrl-C also interrupts the
                commands, and a command keeps running if its worker is killed.
                """)
public final class QueuesWorkCommand implements Command {
    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @Parameter(
            names = "--concurrency",
            order = 1,
            placeholder = "N",
            description = "Run up to N commands at a time (default 1)")
    private int concurrency = 1;

    @Parameter(
            names = "--job-timeout",
            order = 2,
            placeholder = "TIME",
            description =
                    "Stop a command after this long, such as 10m, and retry its job (default: no limit; --timeout applies only to requests to brokers)")
    private @Nullable Duration jobTimeout;

    @Parameter(
            names = "--lock",
            order = 3,
            placeholder = "TIME",
            description =
                    "How long a job stays locked if this worker dies or cannot reach the cluster, from 1s to 12h (default: the queue's lock duration)")
    private @Nullable Duration lock;

    @Parameter(
            names = "--max-jobs",
            order = 4,
            placeholder = "N",
            description = "Exit after running the command N times, whatever its exit codes")
    private @Nullable Long maxJobs;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        WorkPlan plan = new WorkPlan(
                invocation.plain().required("NAME"),
                invocation.plain().commandLine(),
                concurrency,
                Optional.ofNullable(jobTimeout),
                lock == null ? Duration.ZERO : lock,
                maxJobs == null ? Long.MAX_VALUE : maxJobs);
        check();
        try (GokafkaClient client = connection.connect(invocation)) {
            QueueWorker worker = new QueueWorker(client.queues(), plan, invocation.err());
            Runnable stop = () -> {
                invocation.stop().onNextInterrupt(worker::abort);
                worker.stop();
            };
            invocation.stop().onStop(stop, ChronoUnit.CENTURIES.getDuration());
            worker.run();
        }
        return ExitCode.OK;
    }

    private void check() {
        if (concurrency < 1 || concurrency > ReceiveJobs.MAX_JOBS) {
            throw CliException.usage(
                    "--concurrency must be between 1 and " + ReceiveJobs.MAX_JOBS + ", not " + concurrency);
        }
        if (lock != null && (lock.compareTo(ReceiveJobs.MIN_LOCK) < 0 || lock.compareTo(ReceiveJobs.MAX_LOCK) > 0)) {
            throw CliException.usage("--lock must be between 1s and 12h; it is renewed for as long as a command runs");
        }
    }
}
