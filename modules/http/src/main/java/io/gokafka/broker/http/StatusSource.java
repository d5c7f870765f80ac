package io.gokafka.broker.http;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.Optional;

/**
 * What the status server tells of its broker.
 *
 * <p><b>Threading.</b> Called by several threads at a time, from the start of the server to its close. A method must not wait
 * unless it says so, because a probe that gets no response in time restarts the broker.
 */
public interface StatusSource {
    /** Whether the broker serves requests. */
    Readiness readiness();

    /**
     * One line for each replica of this broker that is not in sync, with the reason. Only asked of a broker that is ready. Waits up to a few
     * seconds, because an empty list must have been confirmed by the other brokers during this call.
     *
     * @param toleratesFullMajority whether to ignore a full disk while each partition of this broker has too many full disks to accept
     *     records. A restart of another broker then stops no producer of those partitions
     * @throws RequestException {@code UNAVAILABLE} if there is no confirmation in time
     */
    default List<String> replicasNotInSync(boolean toleratesFullMajority) throws InterruptedException {
        return List.of();
    }

    /** The cluster as this broker knows it. */
    ClusterView cluster();

    /** This broker with its addresses, once it listens on all of them. */
    default Optional<BrokerInfo> self() {
        return Optional.empty();
    }

    /**
     * Answers any other path; empty when there is nothing. It may wait.
     *
     * @throws RequestException when the request is refused
     */
    default Optional<HttpAnswer> page(HttpRequest request) throws InterruptedException {
        return Optional.empty();
    }
}
