package io.gokafka.distribution.share;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The running workers of a {@link Workload}. */
@NullMarked
interface Workers extends AutoCloseable {
    /** A line such as {@code attempt 1: 250 job-7} for each run of a job, in the order in which they ended, and a line for each error. */
    List<String> log();

    /** Lets each worker finish the jobs that it has polled, and waits until it has left. */
    @Override
    void close();
}
