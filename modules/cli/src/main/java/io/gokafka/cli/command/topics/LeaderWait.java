package io.gokafka.cli.command.topics;

import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.common.time.Deadline;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits until a new topic's partitions have leaders, which can take minutes for thousands of them. */
final class LeaderWait {
    /** Without an explicit timeout, gives up after this long without a new leader, because brokers may be down. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long MAX_PAUSE_MILLIS = 500;

    private final GokafkaClient client;
    private final PrintStream err;
    private final Deadline quiet = Deadline.in(QUIET);
    private final Optional<Deadline> deadline;

    /**
     * Starts the clock for a topic that is about to be created.
     *
     * @param timeout the user's timeout for the whole operation, if any
     */
    LeaderWait(GokafkaClient client, PrintStream err, Optional<Duration> timeout) {
        this.client = client;
        this.err = err;
        deadline = timeout.map(Deadline::in);
    }

    /** The number of partitions without a leader. */
    static long withoutLeader(Metadata.Topic topic) {
        return topic.partitions().stream().filter(p -> p.leader().isEmpty()).count();
    }

    /** Returns the topic once all its partitions have leaders, or the time is up. */
    Metadata.Topic await(Metadata.Topic created) throws InterruptedException {
        Metadata.Topic topic = created;
        long missing = withoutLeader(topic);
        Deadline stalled = Deadline.in(STALL_TIMEOUT);
        long pause = FIRST_PAUSE_MILLIS;
        boolean shown = false;
        while (missing > 0 && !deadline.orElse(stalled).passed()) {
            TimeUnit.MILLISECONDS.sleep(pause);
            pause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
            topic = described(topic);
            long now = withoutLeader(topic);
            stalled = now < missing ? Deadline.in(STALL_TIMEOUT) : stalled;
            missing = now;
            if (Terminal.errorIsTerminal() && quiet.passed()) {
                err.print("\r" + (topic.partitions().size() - missing) + " of "
                        + Amounts.plural(topic.partitions().size(), "partition") + " ready ");
                err.flush();
                shown = true;
            }
        }
        if (shown) {
            err.print("\r" + " ".repeat(60) + "\r");
            err.flush();
        }
        return topic;
    }

    /** The topic exists even if describing it fails. */
    private Metadata.Topic described(Metadata.Topic last) {
        try {
            return client.topics().describe(last.name());
        } catch (RequestException | OperationTimeoutException e) {
            return last;
        }
    }
}
