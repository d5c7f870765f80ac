package io.gokafka.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brokers that a {@link Host} runs. Turns calls into the host's commands, and the host's errors into exceptions.
 *
 * <p>Thread-safe.
 */
final class Cluster {
    private final Host host;
    private final String id;
    private final Path folder;
    private final List<String> kafkaAddresses = new ArrayList<>();
    private final List<String> consoles = new ArrayList<>();

    /** Set when the brokers are closed. */
    private @Nullable List<String> lastLog;

    private Cluster(Host host, List<String> started) {
        this.host = host;
        id = started.get(0);
        folder = Path.of(started.get(1));
        for (int i = 2; i < started.size(); i += 2) {
            kafkaAddresses.add(started.get(i));
            consoles.add(started.get(i + 1));
        }
    }

    static Cluster start(Plan plan) {
        List<String> command = new ArrayList<>(List.of("start", Integer.toString(plan.brokers())));
        for (Plan.Setting setting : plan.settings()) {
            command.addAll(List.of(Integer.toString(setting.broker()), setting.key(), setting.value()));
        }
        Host host = Hosts.shared();
        Cluster cluster = new Cluster(host, results(host.call(command)));
        try {
            plan.topics().forEach(cluster::createTopic);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    List<String> kafkaAddresses() {
        return kafkaAddresses;
    }

    List<String> consoles() {
        return consoles;
    }

    void createTopic(Plan.Topic topic) {
        List<String> words = new ArrayList<>(List.of(topic.name(), Integer.toString(topic.partitions())));
        topic.configs().forEach((key, value) -> words.addAll(List.of(key, value)));
        call("create-topic", words.toArray(String[]::new));
    }

    List<String> call(String name, String... arguments) {
        List<String> command = new ArrayList<>(List.of(name, id));
        command.addAll(List.of(arguments));
        return results(host.call(command));
    }

    synchronized List<String> log() {
        return lastLog == null ? call("log") : lastLog;
    }

    synchronized void close() {
        if (lastLog != null) {
            return;
        }
        lastLog = List.of();
        if (host.isAlive()) {
            lastLog = call("close");
        } else {
            Folders.delete(folder);
        }
    }

    private static List<String> results(List<String> answer) {
        return switch (answer.get(0)) {
            case "ok" -> answer.subList(1, answer.size());
            case "invalid" -> throw new IllegalArgumentException(answer.get(1));
            default -> throw new IllegalStateException(answer.get(1));
        };
    }
}
