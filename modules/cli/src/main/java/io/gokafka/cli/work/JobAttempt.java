package io.gokafka.cli.work;

import io.gokafka.api.request.Job;
import io.gokafka.api.request.Settlement;
import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs the command for one job, stops it if it must not continue, and decides how the job is settled. Not thread-safe. */
final class JobAttempt {
    /** {@code EX_DATAERR} in sysexits.h. Interpreters and shells do not use it for crashes. */
    private static final int REJECT = 65;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    /** The time between SIGTERM and SIGKILL. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static final String BEFORE_ERRORS = "; stderr: ";

    private final Job job;
    private final JobLock lock;
    private final Optional<Duration> timeout;
    private final BooleanSupplier isAborted;

    JobAttempt(Job job, JobLock lock, Optional<Duration> timeout, BooleanSupplier isAborted) {
        this.job = job;
        this.lock = lock;
        this.timeout = timeout;
        this.isAborted = isAborted;
    }

    /** A failure's reason without the standard error, which the user has already seen. */
    static String summaryOf(Settlement settlement) {
        return settlement.reason().split(BEFORE_ERRORS, 2)[0];
    }

    /** Throws {@link IOException} only if the command did not start. */
    Settlement run(JobLauncher launcher) throws IOException, InterruptedException {
        try (JobEnvironment environment = new JobEnvironment()) {
            JobProcess process = launcher.start(job, environment);
            try {
                return await(process, launcher);
            } finally {
                launcher.ended(process);
            }
        }
    }

    private Settlement await(JobProcess process, JobLauncher launcher) throws IOException, InterruptedException {
        Optional<Deadline> due = timeout.map(Deadline::in);
        while (!process.awaitExit(CHECK_INTERVAL)) {
            Optional<String> why = reasonToStop(due);
            if (why.isPresent()) {
                Deadline grace = Deadline.in(GRACE);
                process.stop(() -> grace.passed() || lock.end().passed());
                // Its exit code means nothing now: a command may handle SIGTERM by exiting with 0.
                return failed(Settlement.Outcome.RELEASE, why.get(), process);
            }
        }
        launcher.checkStarted(process);
        return switch (process.exitCode()) {
            case 0 -> Settlement.of(job, Settlement.Outcome.ACCEPT);
            case REJECT -> failed(Settlement.Outcome.REJECT, "exit code " + REJECT, process);
            default -> failed(Settlement.Outcome.RELEASE, "exit code " + process.exitCode(), process);
        };
    }

    private Optional<String> reasonToStop(Optional<Deadline> due) {
        if (lock.loss().isPresent()) {
            return lock.loss().map(why -> "stopped because its lock was lost: " + why);
        }
        // The command must be gone before another worker can get the job.
        if (lock.end().remainingNanos() <= Math.min(GRACE.toNanos(), job.lock().toNanos() / 6)) {
            return Optional.of("stopped because its lock could not be renewed in time");
        }
        if (due.filter(Deadline::passed).isPresent()) {
            return Optional.of("stopped because it exceeded --job-timeout");
        }
        return isAborted.getAsBoolean() ? Optional.of("stopped by Ctrl-C") : Optional.empty();
    }

    private Settlement failed(Settlement.Outcome outcome, String what, JobProcess process) {
        String errors = process.lastErrors(Math.max(0, Settlement.MAX_REASON - what.length() - BEFORE_ERRORS.length()));
        return new Settlement(job.receipt(), outcome, errors.isEmpty() ? what : what + BEFORE_ERRORS + errors);
    }
}
