package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The flags that make {@code consume} a worker of a queue. */
final class QueueOptions {
    /** What is said about each record that was written out. */
    enum Verdict {
        ACCEPT,
        RELEASE,
        REJECT
    }

    @Parameter(
            names = "--queue",
            order = 20,
            placeholder = "NAME",
            description = "Receive as a worker of this share group, and accept each record once it is written out")
    private @Nullable String queue;

    @Parameter(
            names = "--ack",
            order = 21,
            placeholder = "accept|release|reject",
            description = "With --queue: release records for another delivery, or reject them (default accept)")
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
            throw CliException.usage("--ack is for a worker of a queue; give --queue NAME");
        }
        if (queue != null && queue.isEmpty()) {
            throw CliException.usage("--queue is empty; give the share group's name");
        }
    }

    /** Refuses a flag that a worker of a queue cannot follow. */
    void exclude(boolean isGiven, String flag, String instead) {
        if (isSet() && isGiven) {
            throw CliException.usage("--queue and " + flag + " exclude each other; " + instead);
        }
    }
}
