package io.gokafka.broker.feature.contract;

import java.util.List;

/** The status of tiered storage, provided by the tiering feature. Thread-safe. */
public interface TieringReport {
    /** The problems that need an operator's attention, in a sentence or two each. Asks the other brokers, which takes up to a second. */
    List<String> attention() throws InterruptedException;
}
