package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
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
            description = "With --queue, accept records, release them for redelivery, or reject them (default accept)")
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

    /** Rejects a flag that a queue worker does not support. */
    void exclude(boolean isGiven, String flag, String instead) {
        if (isSet() && isGiven) {
            throw CliException.usage("--queue cannot be used with " + flag + "; " + instead);
        }
    }
}
