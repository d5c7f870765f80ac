package io.gokafka.client;

import io.gokafka.api.request.Failure;
import java.util.Optional;

/**
 * The outcome of an acknowledgement.
 *
 * {@snippet :
 * void acceptAndCheck(Delivery delivery) {
 *     Receipt receipt = delivery.accept().join();
 *     if (!receipt.isConfirmed()) {
 *         System.err.println("the record may come again: " + receipt);
 *     }
 * }
 * }
 *
 * @param status whether the acknowledgement took effect
 * @param failure why the acknowledgement is not confirmed; empty if it is
 */
public record Receipt(Status status, Optional<Failure> failure) {
    /** Whether an acknowledgement took effect. */
    public enum Status {
        /** It took effect. An accept or reject is durable on a majority of replicas, and the group never gets the record again. */
        CONFIRMED,
        /** It had no effect, usually because the lock had expired or the partition's leader had changed. */
        REFUSED,
        /** The response was lost. The acknowledgement may have taken effect, or the record may be redelivered. */
        UNKNOWN
    }

    /** Whether the acknowledgement is known to have taken effect. */
    public boolean isConfirmed() {
        return status == Status.CONFIRMED;
    }

    @Override
    public String toString() {
        return status
                + failure.map(why -> " (" + why.code() + ": " + why.message() + ")")
                        .orElse("");
    }
}
