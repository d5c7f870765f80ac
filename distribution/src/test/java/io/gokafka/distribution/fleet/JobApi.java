package io.gokafka.distribution.fleet;

import java.time.Duration;
import java.util.Optional;

/** The sessionless requests of one queue over some protocol. Each method retries until it knows the outcome. Thread-safe. */
interface JobApi {
    /** A received job. */
    record Held(String receipt, Task task, int deliveryCount) {}

    /** Waits for one job, which is locked for the queue's lock duration. */
    Optional<Held> receive(Duration wait) throws InterruptedException;

    /** Renews the lock, unless it has been lost. */
    void extend(Held job) throws InterruptedException;

    /** Accepts the job, unless its lock has been lost. */
    void accept(Held job) throws InterruptedException;
}
