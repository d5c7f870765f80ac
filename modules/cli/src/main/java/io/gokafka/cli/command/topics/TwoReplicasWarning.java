package io.gokafka.cli.command.topics;

import io.gokafka.broker.text.TwoReplicas;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.client.GokafkaClient;

/** Warns on standard error when a command gives a topic two replicas. */
final class TwoReplicasWarning {
    private TwoReplicasWarning() {}

    static void print(Invocation invocation, GokafkaClient client, String topic, int factor) {
        long brokers = client.brokers().list().stream()
                .filter(broker -> !broker.leaving())
                .count();
        invocation
                .err()
                .println(
                        "warning: topic " + topic + " has two replicas. " + TwoReplicas.advice(topic, factor, brokers));
    }
}
