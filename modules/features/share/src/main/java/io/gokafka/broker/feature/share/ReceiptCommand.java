package io.gokafka.broker.feature.share;

import io.gokafka.api.request.Settlement;
import java.time.Duration;

/** What a worker without a session asks for one of its jobs. */
sealed interface ReceiptCommand {
    Receipt receipt();

    /** {@code reason} is at most {@link Settlement#MAX_REASON} characters long. */
    record Settle(Receipt receipt, Settlement.Outcome outcome, String reason) implements ReceiptCommand {}

    /** {@code lock} is zero for the queue's lock duration. */
    record Extend(Receipt receipt, Duration lock) implements ReceiptCommand {}
}
