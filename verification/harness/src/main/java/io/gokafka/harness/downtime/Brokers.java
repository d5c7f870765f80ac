package io.gokafka.harness.downtime;

import java.io.IOException;
import java.util.List;

/** A cluster of gokafka or of Apache Kafka, as its operator sees it. Brokers have the numbers of their places in the network, from 1. For one thread. */
public interface Brokers extends AutoCloseable {
    /** Starts a new cluster, waits for all its brokers, and returns their addresses for Kafka's clients. */
    List<String> start(int count) throws IOException;

    /** The broker that leads the metadata. */
    int controller();

    /** The id of the broker's process. */
    long pid(int broker);

    /** From now on, each sync of the broker takes 2 s. */
    void slowDownSyncs(int broker) throws IOException;

    /** Stops the broker by SIGTERM, starts the broker again, and waits until the broker is back in the cluster. */
    void restart(int broker) throws IOException;

    /** Begins to move all leaders off the broker. */
    void drain(int broker);

    /** Moves all replicas off the broker, and stops the broker. */
    void remove(int broker) throws IOException;

    /** Kills all brokers. */
    @Override
    void close();
}
