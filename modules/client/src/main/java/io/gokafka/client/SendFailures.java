package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Leader;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Explains why a batch could not be sent. */
final class SendFailures {
    private SendFailures() {}

    /** The exception with which its futures fail. */
    static RuntimeException of(
            TopicPartition partition, ProducerBatch batch, Failure failure, @Nullable Leader lastAsked) {
        String caveat =
                batch.isUncertain() && batch.mayHaveBeenSent() ? "; its records may still have been written" : "";
        if (batch.deadline().passed()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - batch.createdAt());
            String where =
                    lastAsked == null ? "no leader was available" : "the last attempt went to " + lastAsked.address();
            return new OperationTimeoutException(
                    "batch of " + batch.count() + (batch.count() == 1 ? " record for " : " records for ") + partition
                            + " was not acknowledged within " + millis + " ms after " + batch.attempts()
                            + (batch.attempts() == 1 ? " attempt; " : " attempts; ") + where + ": "
                            + failure.code() + ": " + failure.message() + caveat,
                    failure.toException());
        }
        boolean isFollower = failure.code() == ErrorCode.OUT_OF_ORDER_SEQUENCE;
        String why = isFollower ? "an earlier batch failed" : failure.message();
        return new RequestException(new Failure(failure.code(), partition + ": " + why + caveat, failure.leader()));
    }
}
