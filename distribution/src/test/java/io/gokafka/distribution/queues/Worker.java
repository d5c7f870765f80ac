package io.gokafka.distribution.queues;

import java.util.List;

/** A member of a share group. For one thread. */
interface Worker extends AutoCloseable {
    /** Receives some jobs or none, acknowledges them, and waits for the answers. */
    List<Attempt> poll();

    @Override
    void close();
}
