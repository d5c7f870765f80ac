package io.gokafka.cli.work;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a worker does. Immutable.
 *
 * @param command the program and its arguments
 * @param concurrency the maximum number of commands that run at a time
 * @param jobTimeout how long a command may run
 * @param lock zero for the queue's lock duration
 * @param maxJobs the number of deliveries after which the worker ends
 */
public record WorkPlan(
        String queue,
        List<String> command,
        int concurrency,
        Optional<Duration> jobTimeout,
        Duration lock,
        long maxJobs) {
    public WorkPlan {
        command = List.copyOf(command);
    }
}
