package io.gokafka.cli.error;

/** How the process ends; part of the public interface, and documented in {@code docs/reference/cli.md}. */
public enum ExitCode {
    OK(0, "it worked"),
    FAILED(1, "it was tried, and failed; or a broker stopped by a fault"),
    USAGE(2, "the command line or the configuration is wrong; nothing was tried"),
    UNREACHABLE(3, "no broker answered in time; a new broker found no cluster; or a broker ran out of memory"),
    DRIFT(4, "the cluster differs from the file of 'apply --detailed-exit-code'"),
    INTERRUPTED(130, "stopped by Ctrl-C (143: by SIGTERM)");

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

    /** For people. */
    public String meaning() {
        return meaning;
    }
}
