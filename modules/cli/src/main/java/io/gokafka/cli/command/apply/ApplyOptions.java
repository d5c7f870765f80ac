package io.gokafka.cli.command.apply;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.ExitCode;

/** The flags that say what {@code apply} may change. */
final class ApplyOptions {
    @Parameter(names = "--dry-run", order = 1, description = "Only show the differences")
    private boolean dryRun;

    @Parameter(names = "--check", order = 2, description = "The same, with exit code 1 when the cluster differs")
    private boolean checks;

    @Parameter(
            names = "--detailed-exit-code",
            order = 3,
            description = "The same, with exit code 4 when the cluster differs, and 1 only for a failure")
    private boolean hasDriftCode;

    @Parameter(
            names = "--prune",
            order = 4,
            description = "Remove further settings of the file's topics, and further ACLs of its users")
    private boolean prunes;

    @Parameter(
            names = "--prune-all",
            order = 5,
            description =
                    "As --prune; also remove further limits, and further topics and settings of the file's queues")
    private boolean prunesAll;

    @Parameter(
            names = "--force",
            order = 6,
            description =
                    "Allow changes that can delete or release records, move keys, or lift a protection or a denial")
    private boolean forces;

    @Parameter(names = "--set-passwords", order = 7, description = "Also set the passwords of users that exist")
    private boolean setsPasswords;

    boolean onlyShows() {
        return dryRun || checks || hasDriftCode;
    }

    /** The exit code of a run that only shows differences. */
    ExitCode driftCode() {
        if (hasDriftCode) {
            return ExitCode.DRIFT;
        }
        return checks ? ExitCode.FAILED : ExitCode.OK;
    }

    boolean prunes() {
        return prunes || prunesAll;
    }

    boolean prunesAll() {
        return prunesAll;
    }

    boolean forces() {
        return forces;
    }

    boolean setsPasswords() {
        return setsPasswords;
    }
}
