package io.gokafka.distribution.queues;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.kit.queue.Delivery;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** Decides by the seed what a worker does with a job. The decision does not depend on the worker or on the time. */
record Handler(long seed) {
    /** Of 100 jobs, 6 are rejected, 3 use up their deliveries, and 15 fail once. */
    Delivery handle(TopicPartition partition, long offset, byte[] value, int count) {
        int job = Job.idOf(value);
        int percent = new SplittableRandom((seed << 32) + job).nextInt(100);
        AcknowledgeType type = AcknowledgeType.ACCEPT;
        if (percent < 6) {
            type = AcknowledgeType.REJECT;
        } else if (percent < 9 || (percent < 24 && count == 1)) {
            type = AcknowledgeType.RELEASE;
        }
        // The clients do not tell when a fetch was sent. Each worker has a thread of its own.
        String worker = "worker-" + Thread.currentThread().threadId();
        var fetch = new Delivery.Fetch(worker, partition, OptionalLong.empty(), 0, now());
        Delivery delivery = new Delivery(fetch, offset, Integer.toString(job), count);
        delivery.acknowledge(type, now());
        return delivery;
    }

    /** An acknowledgement without a confirmation may or may not have taken effect. */
    static Delivery answered(Delivery delivery, boolean isConfirmed) {
        delivery.answered(isConfirmed ? Delivery.Outcome.CONFIRMED : Delivery.Outcome.UNKNOWN, now());
        return delivery;
    }

    /** Nanoseconds since 1970: a topic's delay counts by the wall clock. */
    private static long now() {
        return Duration.between(Instant.EPOCH, Instant.now()).toNanos();
    }
}
