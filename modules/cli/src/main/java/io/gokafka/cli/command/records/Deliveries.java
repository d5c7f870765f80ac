package io.gokafka.cli.command.records;

import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Progress;
import io.gokafka.client.Producer;
import io.gokafka.client.ProducerRecord;
import io.gokafka.client.RecordMetadata;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends records and tracks their outcome. Memory is bounded, because the producer's {@code send} blocks while too much is in flight, and
 * nothing is kept for an acknowledged record.
 *
 * <p>Call it from one thread. The producer's callbacks update the counts from others.
 */
final class Deliveries {
    private final Producer producer;
    private final Progress progress;
    private final AtomicLong records = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicReference<@Nullable Undelivered> firstFailure = new AtomicReference<>();
    private long sent;

    /**
     * A record that was not delivered.
     *
     * @param index the number of records sent before it
     * @param line its line number
     * @param cause the failure
     */
    private record Undelivered(long index, long line, Throwable cause) {}

    Deliveries(Producer producer, Progress progress) {
        this.producer = producer;
        this.progress = progress;
    }

    /**
     * Sends a record.
     *
     * @param line its line number, for error messages
     */
    void send(ProducerRecord record, long line) {
        long index = sent++;
        int size = length(record.key()) + length(record.value());
        CompletableFuture<RecordMetadata> sending = producer.send(record);
        var _ = sending.whenComplete((place, failure) -> {
            if (failure == null) {
                records.incrementAndGet();
                bytes.addAndGet(size);
            } else {
                fail(new Undelivered(index, line, failure));
            }
        });
        progress.update(records.get(), bytes.get());
    }

    private void fail(Undelivered failure) {
        firstFailure.accumulateAndGet(
                failure, (known, other) -> known != null && known.index() < failure.index() ? known : other);
    }

    /** Whether a record has failed. Sending more would leave a gap. */
    boolean failed() {
        return firstFailure.get() != null;
    }

    /** Waits for the records in flight, and throws unless all were delivered. */
    void end() {
        producer.flush();
        progress.end();
        Undelivered failure = firstFailure.get();
        if (failure != null) {
            throw withOutcome(failure);
        }
    }

    /** Ends after a failure to read or send. Waits for the records in flight, and adds their outcome to the error. */
    CliException abortWith(RuntimeException failure, long line) {
        producer.flush();
        progress.end();
        fail(new Undelivered(sent, line, failure));
        return withOutcome(Objects.requireNonNull(firstFailure.get()));
    }

    /** Describes how much was acknowledged. */
    String outcome() {
        long safe = records();
        return safe == 0
                ? "no records were acknowledged"
                : Amounts.plural(safe, "record") + " (" + Amounts.bytes(bytes()) + ") acknowledged";
    }

    private CliException withOutcome(Undelivered failure) {
        ErrorReport report = ErrorReport.of(failure.cause());
        // Resuming is possible only if every record before the line was written, and none after it.
        boolean canResume = records() > 0 && records() == failure.index() && report.exitCode() == ExitCode.FAILED;
        String next = canResume
                ? " before line " + failure.line() + "; fix the problem and resume with --from-line " + failure.line()
                : "";
        return CliException.of(report.exitCode(), report.message() + "; " + outcome() + next, failure.cause());
    }

    long records() {
        return records.get();
    }

    long bytes() {
        return bytes.get();
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
