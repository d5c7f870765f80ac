package io.gokafka.broker.request;

import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.common.request.JoinCluster;

/**
 * Rejects requests from brokers that a recovery excluded. They still know this broker's address, and would send it their transaction
 * markers and forward their clients' requests. A recovery replaces the cluster secret, so their proofs are invalid.
 *
 * <p>Threading: thread-safe.
 */
public final class LostBrokerRequests {
    private static final String ADVICE = "this cluster was recovered with 'gokafka storage recover'. A broker that was"
            + " excluded must be started with an empty data directory and --join-addr";

    private final KernelServices kernel;
    private final ClusterGeneration generation;

    private LostBrokerRequests(KernelServices kernel) {
        this.kernel = kernel;
        this.generation = ClusterGeneration.of(kernel.directory().clusterId());
    }

    /** Guards all handlers, after the features have added theirs. Adds nothing in a cluster that was never recovered. */
    public static void refuse(KernelServices kernel) {
        LostBrokerRequests guard = new LostBrokerRequests(kernel);
        if (guard.generation.isRecovered()) {
            kernel.router().checkFirst(guard::check);
        }
    }

    private void check(Request<?> request, RequestContext context) {
        if (request instanceof JoinCluster join
                && join.clusterId()
                        .filter(id -> generation.replaces(ClusterGeneration.of(id)))
                        .isPresent()) {
            throw new RequestException(ErrorCode.CLUSTER_MISMATCH, ADVICE);
        }
        if (!context.proof().equals(BrokerProof.NONE)
                && kernel.metadata().image().secret().isPresent()
                && !kernel.leader().isProven(context)) {
            // Retriable, because another survivor keeps using the old secret until it has caught up.
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "the requesting broker has an outdated secret: " + ADVICE);
        }
    }
}
