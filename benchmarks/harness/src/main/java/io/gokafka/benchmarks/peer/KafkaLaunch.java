package io.gokafka.benchmarks.peer;

import io.gokafka.kit.process.KafkaInstallation;
import io.gokafka.kit.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts combined nodes of Apache Kafka, with the heap and the collector of its own scripts. */
record KafkaLaunch(KafkaInstallation kafka, Map<Integer, String> controllers, Map<String, String> settings)
        implements Peer.Launch {
    static KafkaLaunch of(Path jars, List<Node> nodes, Map<String, String> settings) {
        Map<Integer, String> controllers = new HashMap<>();
        nodes.forEach(node -> controllers.put(Integer.parseInt(node.id()), Ports.nextAddress()));
        return new KafkaLaunch(KafkaInstallation.asByKafkasScripts(jars), controllers, settings);
    }

    @Override
    public void prepare(Node node) throws IOException {
        String replicas = Integer.toString(controllers.size());
        String majority = Integer.toString(controllers.size() / 2 + 1);
        Map<String, String> all = KafkaInstallation.kraft(
                Integer.parseInt(node.id()),
                node.directory().resolve("data"),
                "PLAINTEXT://" + node.address(),
                controllers);
        all.put("offsets.topic.replication.factor", replicas);
        all.put("transaction.state.log.replication.factor", replicas);
        all.put("transaction.state.log.min.isr", majority);
        all.put("min.insync.replicas", majority);
        all.putAll(settings);
        kafka.format(config(node), all);
    }

    private static Path config(Node node) {
        return node.directory().resolve("server.properties");
    }

    @Override
    public ProcessBuilder command(Node node, boolean again) {
        return kafka.broker(config(node));
    }

    @Override
    public boolean hasFounder() {
        return false;
    }
}
