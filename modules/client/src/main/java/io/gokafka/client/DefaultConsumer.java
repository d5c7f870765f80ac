package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The consumer implementation, which ties together fetching, positions, commits and group membership. */
final class DefaultConsumer implements Consumer {
    private final ConsumerConfig config;
    private final ClientConfig client;
    private final Caller caller;
    private final java.util.function.Consumer<DefaultConsumer> onClose;
    private final Backoff backoff;
    private final SingleThreadGuard thread = new SingleThreadGuard();
    private final ConsumerReader reader;
    private final CommitPolicy commits;
    private @Nullable GroupSession session;
    private boolean isAssigned;
    private boolean closed;

    /** Creates a consumer that calls {@code onClose} once it is closed. */
    DefaultConsumer(
            ConsumerConfig config,
            ClientConfig client,
            Cluster cluster,
            Caller caller,
            java.util.function.Consumer<DefaultConsumer> onClose) {
        this.config = config;
        this.client = client;
        this.caller = caller;
        this.onClose = onClose;
        this.backoff = new Backoff(client.minBackoff(), client.maxBackoff(), new SplittableRandom());
        this.reader = new ConsumerReader(config, client, cluster, caller, backoff);
        this.commits = new CommitPolicy(config, client, caller, reader);
    }

    @Override
    public void subscribe(Collection<String> topics) {
        subscribe(topics, new RebalanceListener() {});
    }

    @Override
    public void subscribe(Collection<String> topics, RebalanceListener listener) {
        guarded(() -> {
            String group = commits.group();
            if (isAssigned) {
                throw new IllegalStateException("cannot subscribe to topics after assigning partitions");
            }
            if (session == null) {
                session = new GroupSession(group, config, client, caller, backoff, reader, commits);
            }
            session.subscribe(List.copyOf(topics), listener);
        });
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        guarded(() -> {
            if (session != null) {
                throw new IllegalStateException("cannot assign partitions after subscribing to topics");
            }
            isAssigned = true;
            reader.keepOnly(partitions);
            reader.add(partitions);
        });
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Set.copyOf(reader.partitions());
    }

    @Override
    public List<ConsumerRecord> poll(Duration timeout) {
        thread.enter();
        try {
            checkOpen();
            commits.now();
            Deadline deadline = Deadline.in(timeout);
            while (true) {
                if (session != null) {
                    session.reconcile();
                }
                List<ConsumerRecord> records = reader.take();
                if (!records.isEmpty()) {
                    return records;
                }
                reader.throwFailure();
                if (deadline.passed() || reader.isWoken()) {
                    return records;
                }
                reader.await(deadline.remainingNanos());
            }
        } finally {
            thread.leave();
        }
    }

    @Override
    public void wakeup() {
        reader.wakeup();
    }

    @Override
    public void commit() {
        guarded(commits::commit);
    }

    @Override
    public void commit(Map<TopicPartition, Long> offsets) {
        guarded(() -> commits.commit(offsets));
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        guarded(() -> {
            if (offset < 0) {
                throw new IllegalArgumentException("offset " + offset + " of " + partition + " is negative");
            }
            reader.seek(partition, offset);
        });
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        guarded(() -> partitions.forEach(p -> reader.seek(p, new StartRule.Earliest())));
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        guarded(() -> partitions.forEach(p -> reader.seek(p, new StartRule.Latest())));
    }

    @Override
    public Map<TopicPartition, Long> knownPositions() {
        thread.enter();
        try {
            checkOpen();
            return reader.positions();
        } finally {
            thread.leave();
        }
    }

    @Override
    public long position(TopicPartition partition) {
        thread.enter();
        try {
            checkOpen();
            Deadline deadline = caller.operation();
            OptionalLong position = reader.position(partition);
            while (position.isEmpty()) {
                if (deadline.passed()) {
                    throw new OperationTimeoutException(
                            "could not determine the position in " + partition + " within " + client.operationTimeout(),
                            null);
                }
                reader.throwFailure();
                reader.await(deadline.remainingNanos());
                position = reader.position(partition);
            }
            return position.getAsLong();
        } finally {
            thread.leave();
        }
    }

    /**
     * What was consumed since the last transaction, for the next one.
     *
     * @throws IllegalStateException if the consumer has no group, or uses auto-commit
     */
    TransactionInput inTransaction() {
        TransactionInput[] read = new TransactionInput[1];
        guarded(() -> {
            String group = commits.group();
            if (config.autoCommit()) {
                throw new IllegalStateException(
                        "the consumer of group '" + group
                                + "' has auto-commit enabled: configure it withAutoCommit(false), because the transaction commits its offsets");
            }
            read[0] = new TransactionInput(reader, commits, thread);
        });
        return read[0];
    }

    @Override
    public void close() {
        thread.enter();
        try {
            if (closed) {
                return;
            }
            closed = true;
            end();
        } finally {
            thread.leave();
            onClose.accept(this);
        }
    }

    /** Defers any interrupt, because a thread that cannot wait could not leave the group, which would then keep the member. */
    private void end() {
        boolean interrupted = Thread.interrupted();
        try {
            commits.last();
        } finally {
            interrupted |= Thread.interrupted();
            try {
                leave();
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private void leave() {
        try {
            if (session != null) {
                session.leave();
            }
        } finally {
            reader.keepOnly(Set.of());
        }
    }

    private void guarded(Runnable action) {
        thread.enter();
        try {
            checkOpen();
            action.run();
        } finally {
            thread.leave();
        }
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the consumer is closed");
        }
    }
}
