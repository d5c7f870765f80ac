package io.gokafka.distribution.queues;

import io.gokafka.kit.queue.Delivery;
import java.util.List;

/** A member of a share group. For one thread. */
interface Worker extends AutoCloseable {
    /** Receives some jobs or none, acknowledges them, and waits for the answers. */
    List<Delivery> poll();

    @Override
    void close();
}
