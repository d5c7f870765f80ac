package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Settlement;
import io.gokafka.broker.feature.share.OffsetRanges.Span;
import io.gokafka.broker.feature.share.RecordLocks.Lock;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import io.gokafka.broker.feature.share.SharePartition.Transition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Decides what one request's {@link ReceiptCommand}s do to a partition. No clock or I/O. Used under the partition's lock.
 *
 * <p>A job's generation rises whenever a receipt is issued, and whenever one loses its job without settling it. So if a receipt has the
 * job's generation, it either holds the job or has settled it.
 */
final class ReceiptDecision {
    private static final Failure EXPIRED = Receipt.stale("the job's lock expired, or the job was redelivered");
    private static final Failure SETTLED = Receipt.stale("the job was already settled");
    private static final Failure FORGOTTEN =
            Receipt.stale("the job ended too long ago to tell whether this receipt settled it");
    private static final Failure RESET = Receipt.stale("the queue was reset since the job was received");
    private static final Failure BEING_STORED =
            Failure.of(ErrorCode.INDETERMINATE, "the job's settlement is not confirmed yet; try again");

    private final SharePartition partition;
    private final Dispatcher dispatcher;
    private final long epoch;
    private final Moment now;
    private final List<Transition> transitions = new ArrayList<>();
    private final List<KeyLines.Run> extended = new ArrayList<>();
    private final Set<Long> settled = new HashSet<>();

    ReceiptDecision(SharePartition partition, Dispatcher dispatcher, long epoch, Moment now) {
        this.partition = partition;
        this.dispatcher = dispatcher;
        this.epoch = epoch;
        this.now = now;
    }

    /** Applies a command. The outcome only holds once the {@link #change} is stored. */
    Optional<Failure> apply(ReceiptCommand command) {
        Receipt receipt = command.receipt();
        if (receipt.epoch() != epoch) {
            return Optional.of(RESET);
        }
        List<Span<Lock>> locks = partition.locks().within(receipt.offset(), receipt.offset());
        if (locks.isEmpty()) {
            return settled.contains(receipt.offset()) ? Optional.of(BEING_STORED) : whenUnlocked(command);
        }
        Span<Lock> held = locks.getFirst();
        if (!held.value().isHeldBy(receipt.generation())) {
            return Optional.of(EXPIRED);
        }
        switch (command) {
            case ReceiptCommand.Settle(Receipt _, Settlement.Outcome outcome, String reason) -> {
                transitions.add(partition.settle(held, outcome, reason, now));
                settled.add(receipt.offset());
            }
            case ReceiptCommand.Extend(Receipt _, Duration lock) -> extend(held, lock);
        }
        return Optional.empty();
    }

    private void extend(Span<Lock> held, Duration lock) {
        long deadline = now.nanos() + (lock.isZero() ? now.config().recordLockDuration() : lock).toNanos();
        if (deadline - held.value().deadline() > 0) {
            partition.locks().put(held.first(), held.last(), held.value().until(deadline));
        }
        extended.add(new KeyLines.Run(held.first(), held.last()));
    }

    private Optional<Failure> whenUnlocked(ReceiptCommand command) {
        long offset = command.receipt().offset();
        if (partition.isBeingStored(offset)) {
            return Optional.of(BEING_STORED);
        }
        OptionalInt waiting = dispatcher.waitingGeneration(offset);
        OptionalInt generation =
                waiting.isPresent() ? waiting : partition.ended().generationAt(offset);
        if (generation.isEmpty()) {
            return Optional.of(FORGOTTEN);
        }
        if (generation.getAsInt() != command.receipt().generation()) {
            return Optional.of(EXPIRED);
        }
        boolean isRepeat = command instanceof ReceiptCommand.Settle settle
                && (waiting.isEmpty()
                        || settle.outcome() == Settlement.Outcome.RELEASE
                        || settle.outcome() == Settlement.Outcome.RETURN);
        return isRepeat ? Optional.empty() : Optional.of(SETTLED);
    }

    /** The settlements to store. Call once. */
    SharePartition.Change change() {
        return partition.change(transitions);
    }

    /** The offsets whose locks must be stored again. */
    List<KeyLines.Run> extended() {
        return extended;
    }
}
