package io.gokafka.cli.error;

/** The process's exit codes. They are part of the public interface, and documented in {@code docs/reference/cli.md}. */
public enum ExitCode {
    OK(0, "success"),
    FAILED(1, "the operation failed, JSON output or an export is incomplete, or a broker stopped because of an error"),
    USAGE(2, "invalid command line or configuration; nothing was attempted"),
    UNREACHABLE(3, "no broker responded in time, a new broker found no cluster, or a broker ran out of memory"),
    DRIFT(4, "the cluster differs from the file (with 'apply --detailed-exit-code')"),
    INTERRUPTED(130, "interrupted by Ctrl-C (143 for SIGTERM)");

    private final int code;
    private final String meaning;

    ExitCode(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    /** The number that the shell sees. */
    public int code() {
        return code;
    }

    /** The description in the help and the reference. */
    public String meaning() {
        return meaning;
    }
}
