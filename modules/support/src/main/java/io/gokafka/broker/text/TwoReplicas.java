package io.gokafka.broker.text;

/** The warning about partitions with two replicas. Kafka serves such a partition from one replica, but Raft needs a majority, which is both. */
public final class TwoReplicas {
    /** A complete sentence. */
    public static final String RISK =
            "A partition with two replicas goes offline whenever either of its brokers restarts.";

    private TwoReplicas() {}

    /**
     * The risk and its remedy, as complete sentences.
     *
     * @param factor the topic's replication factor. A partition that has fewer replicas gets more as brokers join
     * @param brokers the cluster's brokers that are not leaving
     */
    public static String advice(String topic, int factor, long brokers) {
        String command = "'gokafka topics alter " + topic + " --replication-factor "
                + Math.clamp(factor, 3, Math.max(3, brokers)) + "'.";
        if (brokers > 2) {
            return RISK + " Run " + command;
        }
        return RISK
                + (factor > 2
                        ? " Add a third broker, and the missing replicas are created automatically."
                        : " Add a third broker, then run " + command);
    }
}
