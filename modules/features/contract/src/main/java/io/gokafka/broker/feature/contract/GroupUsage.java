package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeUsage;

/** Consumer group statistics, for metrics and the console. Provided by the group feature. Thread-safe. */
@FunctionalInterface
public interface GroupUsage {
    /**
     * The groups that this broker coordinates: those with members first, then by most recent commit. Waits up to two seconds. If a
     * coordinator has not responded by then, its groups are missing and the selection is partial.
     *
     * @param maxBytes the approximate memory limit for the listed groups' statistics
     */
    Shortlist.Selection<DescribeUsage.Group> groups(long maxBytes);

    /** The number of members that this broker has removed for a timeout since it started. */
    default long memberTimeouts() {
        return 0;
    }
}
