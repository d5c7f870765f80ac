package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.TransactionRef;
import java.time.Duration;
import java.util.Optional;

/**
 * A batch of an idempotent producer that is to be appended.
 *
 * @param batch the batch
 * @param transaction the transaction that it belongs to
 * @param patience how long its producer waits
 */
record Submission(RecordBatch batch, Optional<TransactionRef> transaction, Duration patience) {}
