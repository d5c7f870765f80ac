package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeBalance;
import java.util.Optional;

/**
 * The state of balance and repair, for the status and for metrics. The balance feature provides this.
 *
 * <p>Threading: safe for use by several threads.
 */
@FunctionalInterface
public interface BalanceReport {
    /** Asks the leader of the metadata, and waits for about a second at most. Empty without an answer, and during a rolling upgrade. */
    Optional<DescribeBalance.Result> fetch() throws InterruptedException;
}
