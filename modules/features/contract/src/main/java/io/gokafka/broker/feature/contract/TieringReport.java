package io.gokafka.broker.feature.contract;

import java.util.List;

/** How tiered storage is doing. The feature tiering provides this. Safe for use by several threads. */
public interface TieringReport {
    /** What an operator should do something about, each in a sentence or two. Asks the other brokers, which takes up to a second. */
    List<String> attention() throws InterruptedException;
}
