package io.gokafka.distribution.queues;

import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Decides by the seed what a worker does with a job. The decision does not depend on the worker or on the time. */
record Handler(long seed) {
    /** Of 100 jobs, 6 are rejected, 3 use up their deliveries, and 15 fail once. */
    Attempt handle(byte[] value, int count) {
        int job = Job.idOf(value);
        int percent = new SplittableRandom((seed << 32) + job).nextInt(100);
        AcknowledgeType type = AcknowledgeType.ACCEPT;
        if (percent < 6) {
            type = AcknowledgeType.REJECT;
        } else if (percent < 9 || (percent < 24 && count == 1)) {
            type = AcknowledgeType.RELEASE;
        }
        long now = System.currentTimeMillis();
        return new Attempt(job, count, type, false, now, now);
    }
}
