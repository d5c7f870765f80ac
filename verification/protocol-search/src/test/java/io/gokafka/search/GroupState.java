package io.gokafka.search;

import java.util.List;

/**
 * One state of the search.
 *
 * @param budget see {@link Budget}
 */
record GroupState(List<ReplicaState> replicas, Network network, History history, long budget) {
    Status status(int replica) {
        return replicas.get(replica).status;
    }

    boolean allows(Event event) {
        return Budget.left(budget, event) > 0;
    }

    /** Without the budget, which {@link Visited} compares. */
    long hash() {
        long hash = Fingerprint.mix(Fingerprint.mix(network.hash(), history.hash()), history.ledTerms());
        for (int i = 0; i < replicas.size(); i++) {
            hash = Fingerprint.mix(hash, replicas.get(i).hash);
        }
        return hash;
    }
}
