package io.gokafka.api.request;

/**
 * A receipt whose job was not settled or extended. Immutable.
 *
 * @param failure {@code INVALID_RECORD_STATE} if the worker no longer holds the job, with the cause in the message: the lock expired, the
 *     job was redelivered, the queue was reset, or the topic was deleted. {@code INVALID_REQUEST} if the receipt is malformed or from
 *     another queue. {@code TOPIC_DENIED}. After a {@linkplain ErrorCode#isRetriable retriable} code the outcome is unknown, so send the
 *     receipt again
 */
public record ReceiptFailure(String receipt, Failure failure) {}
