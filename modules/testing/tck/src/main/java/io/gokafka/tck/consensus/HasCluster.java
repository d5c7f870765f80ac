package io.gokafka.tck.consensus;

/** A set of rules that are tested against a cluster. */
public interface HasCluster {
    /** The running test's fixture: three brokers, none of them started. */
    TestCluster world();
}
