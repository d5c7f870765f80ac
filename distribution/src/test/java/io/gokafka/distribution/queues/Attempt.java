package io.gokafka.distribution.queues;

import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * One delivery of a job to a worker, and the worker's acknowledgement. Times are milliseconds since 1970.
 *
 * @param count the delivery count
 * @param confirmed false when the acknowledgement may or may not have taken effect
 * @param answeredMillis when the worker knew whether the acknowledgement was confirmed
 */
record Attempt(int job, int count, AcknowledgeType type, boolean confirmed, long receivedMillis, long answeredMillis) {
    static final int DELIVERY_LIMIT = 4;

    boolean isConfirmedAccept() {
        return confirmed && type == AcknowledgeType.ACCEPT;
    }

    boolean isConfirmedDeath() {
        return confirmed
                && (type == AcknowledgeType.REJECT || (type == AcknowledgeType.RELEASE && count >= DELIVERY_LIMIT));
    }

    boolean finishes() {
        return isConfirmedAccept() || isConfirmedDeath();
    }

    Attempt answered(boolean isConfirmed, long millis) {
        return new Attempt(job, count, type, isConfirmed, receivedMillis, millis);
    }
}
