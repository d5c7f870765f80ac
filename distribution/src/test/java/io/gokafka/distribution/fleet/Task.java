package io.gokafka.distribution.fleet;

import java.time.Duration;

/**
 * The content of a job.
 *
 * @param key unique across all queues
 * @param step the job's position among those of its key
 * @param duration how long the work takes
 */
record Task(String key, int step, Duration duration) {
    static Task parse(String value) {
        String[] parts = value.strip().split(" ", -1);
        return new Task(parts[0], Integer.parseInt(parts[1]), Duration.ofMillis(Long.parseLong(parts[2])));
    }

    /** A line of text, so that a shell command can append it to a file. */
    String value() {
        return key + " " + step + " " + duration.toMillis() + "\n";
    }
}
