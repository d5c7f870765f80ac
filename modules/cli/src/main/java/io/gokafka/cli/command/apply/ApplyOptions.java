package io.gokafka.cli.command.apply;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.ExitCode;

/** The flags that control what {@code apply} may change. */
final class ApplyOptions {
    @Parameter(names = "--dry-run", order = 1, description = "Show the differences without applying them")
    private boolean dryRun;

    @Parameter(names = "--check", order = 2, description = "Like --dry-run, but exit with 1 if the cluster differs")
    private boolean checks;

    @Parameter(
            names = "--detailed-exit-code",
            order = 3,
            description = "Like --dry-run, but exit with 4 if the cluster differs and 1 only on failure")
    private boolean hasDriftCode;

    @Parameter(
            names = "--prune",
            order = 4,
            description = "Remove unlisted settings from the file's topics, and unlisted ACLs from its users")
    private boolean prunes;

    @Parameter(
            names = "--prune-all",
            order = 5,
            description =
                    "Like --prune, but also remove unlisted limits, and unlisted topics and settings from the file's queues")
    private boolean prunesAll;

    @Parameter(
            names = "--force",
            order = 6,
            description =
                    "Allow changes that can delete or release records, remap keys, or remove a protection or deny ACL")
    private boolean forces;

    @Parameter(names = "--set-passwords", order = 7, description = "Also set the passwords of existing users")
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
