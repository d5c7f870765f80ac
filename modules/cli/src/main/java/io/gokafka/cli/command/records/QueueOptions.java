package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.Output;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The flags that make {@code consume} a queue worker. */
final class QueueOptions {
    /** How each printed record is acknowledged. */
    enum Verdict {
        ACCEPT,
        RELEASE,
        REJECT
    }

    @Parameter(
            names = "--queue",
            order = 20,
            placeholder = "NAME",
            description = "Consume as a worker in this share group, accepting each record once it is printed")
    private @Nullable String queue;

    @Parameter(
            names = "--ack",
            order = 21,
            placeholder = "accept|release|reject",
            description =
                    "With --queue, accept records, release them for redelivery, or reject them (default accept; required if the output is a pipe)")
    private @Nullable Verdict verdict;

    boolean isSet() {
        return queue != null;
    }

    String group() {
        return Objects.requireNonNull(queue);
    }

    Verdict verdict() {
        return verdict == null ? Verdict.ACCEPT : verdict;
    }

    void check() {
        if (queue == null && verdict != null) {
            throw CliException.usage("--ack requires --queue NAME");
        }
        if (queue != null && queue.isEmpty()) {
            throw CliException.usage("--queue must not be empty; specify the share group");
        }
    }

    /** A pipe takes many jobs before its reader has done the first, and they are lost if the reader crashes. */
    void checkOutput(Output out) {
        if (queue != null && verdict == null && out.isPipe()) {
            throw CliException.usage(
                    "--queue accepts each job as soon as it is printed, so jobs are lost if the program that reads the pipe fails."
                            + " To run a command for each job and retry failures, use 'gokafka queues work " + queue
                            + " -- COMMAND'. To accept them anyway, add --ack accept");
        }
    }

    /** Rejects a flag that a queue worker does not support. */
    void exclude(boolean isGiven, String flag, String instead) {
        if (isSet() && isGiven) {
            throw CliException.usage("--queue cannot be used with " + flag + "; " + instead);
        }
    }
}
