package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One transaction. It has its own producer, so that none of its records can leak into the next one. */
final class OpenTransaction implements Transaction {
    /** How long an abort waits for the coordinator. Afterwards the next transaction aborts this one, or its timeout does. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(5);

    private final CommitOffsets.InTransaction self;
    private final TransactionIdentity identity;
    private final BatchingProducer sender;
    private final Caller caller;
    private final Optional<TransactionInput> read;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Whether the brokers may know about it. */
    private volatile boolean isBegun;

    private volatile State state = State.OPEN;

    private enum State {
        OPEN,
        /** The coordinator was asked to commit it, and has not responded. */
        UNKNOWN,
        ENDED
    }

    OpenTransaction(
            CommitOffsets.InTransaction self,
            TransactionIdentity identity,
            BatchingProducer sender,
            Caller caller,
            Optional<TransactionInput> read) {
        this.self = self;
        this.identity = identity;
        this.sender = sender;
        this.caller = caller;
        this.read = read;
    }

    boolean hasEnded() {
        return state == State.ENDED;
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
        checkOpen();
        isBegun = true;
        CompletableFuture<RecordMetadata> sent = sender.send(record);
        var _ = sent.whenComplete((_, why) -> {
            if (why != null) {
                failure.compareAndSet(null, why);
            }
        });
        return sent;
    }

    @Override
    public void commitOffsets(String group, Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> committed.put(partition, CommittedOffset.of(offset)));
        commitOffsetsWithMetadata(group, committed);
    }

    @Override
    public void commitOffsetsWithMetadata(String group, Map<TopicPartition, CommittedOffset> committed) {
        checkOpen();
        isBegun = true;
        CommitOffsets request = new CommitOffsets(group, Optional.empty(), committed, Optional.of(self));
        try {
            caller.ask(request).failures().values().stream().findFirst().ifPresent(refused -> {
                throw refused.toException();
            });
        } catch (RequestException | OperationTimeoutException e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    @Override
    public void commit() {
        if (state == State.OPEN) {
            writeAll();
        } else if (state == State.ENDED) {
            checkOpen();
        }
        if (isBegun) {
            state = State.UNKNOWN;
            try {
                identity.end(true, caller.operation());
            } catch (RequestException e) { // the commit was rejected, so it has no effect
                throw aborted(e);
            }
        }
        state = State.ENDED;
        read.ifPresent(TransactionInput::committed);
    }

    private void writeAll() {
        try {
            if (read.isPresent() && read.get().hasRecords()) {
                isBegun = true;
                read.get().commitWithin(self);
            }
            sender.close();
        } catch (RequestException | OperationTimeoutException e) {
            failure.compareAndSet(null, e);
        }
        Throwable why = failure.get();
        if (why != null) {
            throw aborted(why);
        }
    }

    /** Aborts after a failure. A rejection for a stale epoch may also mean that the transaction timed out. */
    private TransactionAbortedException aborted(Throwable why) {
        undo();
        identity.checkCurrent();
        return new TransactionAbortedException(
                "the transaction of producer '" + self.transaction().transactionalId() + "' was aborted: "
                        + why.getMessage(),
                why);
    }

    @Override
    public void abort() {
        checkOpen();
        undo();
    }

    @Override
    public void close() {
        if (state == State.OPEN) {
            undo();
        } else if (state == State.UNKNOWN) {
            state = State.ENDED;
            identity.renew();
            read.ifPresent(TransactionInput::undecided);
        }
    }

    /** Defers any interrupt, since the transaction would otherwise stay open until its timeout. */
    private void undo() {
        boolean isUndecided = state == State.UNKNOWN; // it may have been a retry that was rejected
        state = State.ENDED;
        boolean interrupted = Thread.interrupted();
        try {
            sender.abandon(new TransactionAbortedException("the transaction was aborted before this was sent", null));
            if (isBegun) {
                end();
            }
            read.ifPresent(isUndecided ? TransactionInput::undecided : TransactionInput::aborted);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void end() {
        try {
            identity.end(false, Deadline.in(ABORT_TIMEOUT));
        } catch (RequestException | OperationTimeoutException | CancellationException e) {
            identity.renew();
        }
    }

    private void checkOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException("the transaction has ended: begin a new one");
        }
    }
}
