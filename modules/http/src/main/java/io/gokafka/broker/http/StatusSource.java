package io.gokafka.broker.http;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.Optional;

/**
 * The broker state that the HTTP port reports.
 *
 * <p><b>Threading.</b> Called concurrently for as long as the server runs. Methods must not block unless they say so, because a probe that
 * times out gets the broker restarted.
 */
public interface StatusSource {
    /** Whether the broker serves requests. */
    Readiness readiness();

    /**
     * One line, with the reason, for each of this broker's replicas that is out of sync. Called only on a ready broker. Blocks for up to a
     * few seconds, because the other brokers must confirm an empty list during this call.
     *
     * @param toleratesFullMajority whether to ignore a full disk if every partition on this broker already has too many full disks to
     *     accept records, in which case restarting another broker cannot interrupt their producers
     * @throws RequestException {@code UNAVAILABLE} if the confirmation times out
     */
    default List<String> replicasNotInSync(boolean toleratesFullMajority) throws InterruptedException {
        return List.of();
    }

    /** This broker's view of the cluster. */
    ClusterView cluster();

    /** This broker and its addresses, once all its listeners are up. */
    default Optional<BrokerInfo> self() {
        return Optional.empty();
    }

    /**
     * Handles any other path; empty if there is no such page. May block.
     *
     * @throws RequestException if the request is rejected
     */
    default Optional<HttpAnswer> page(HttpRequest request) throws InterruptedException {
        return Optional.empty();
    }
}
