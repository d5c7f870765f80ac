package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeUsage;
import java.util.List;

/**
 * The figures of consumer groups, for metrics and the console. The group feature provides this.
 *
 * <p>Threading: safe for use by several threads.
 */
@FunctionalInterface
public interface GroupUsage {
    /** The groups that this broker coordinates. Waits for up to a second; the groups of a coordinator that has not answered by then are missing. */
    List<DescribeUsage.Group> groups();

    /** How many members this broker has removed for a timeout since its start. */
    default long memberTimeouts() {
        return 0;
    }
}
