package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeBalance;
import java.util.Optional;

/** The state of rebalancing and repair, for status and metrics. Provided by the balance feature. Thread-safe. */
@FunctionalInterface
public interface BalanceReport {
    /** Asks the metadata leader, waiting about a second at most. Empty if there is no response. */
    Optional<DescribeBalance.Result> fetch() throws InterruptedException;
}
