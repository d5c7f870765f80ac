package io.gokafka.kit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Apache Kafka's jars, from which brokers and tools start.
 *
 * @param jars the folder with the jars
 */
public record KafkaInstallation(Path jars, List<String> jvmOptions) {
    private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qk";

    /** With the heap and the collector of {@code kafka-server-start.sh}, and with further options of the JVM. */
    public static KafkaInstallation asByKafkasScripts(Path jars, String... more) {
        List<String> options = new ArrayList<>(List.of(
                "-Xmx1G",
                "-Xms1G",
                "-server",
                "-XX:+UseG1GC",
                "-XX:MaxGCPauseMillis=20",
                "-XX:InitiatingHeapOccupancyPercent=35",
                "-XX:+ExplicitGCInvokesConcurrent",
                "-Djava.awt.headless=true"));
        options.addAll(List.of(more));
        return new KafkaInstallation(jars, options);
    }

    /**
     * The settings of a KRaft node, in a map that the caller may change.
     *
     * @param listeners the value of {@code listeners}, without the controller's listener
     * @param controllers the address of each node that is a controller too, by its id
     */
    public static Map<String, String> kraft(int id, Path data, String listeners, Map<Integer, String> controllers) {
        String own = controllers.get(id);
        Map<String, String> settings = new HashMap<>();
        settings.put("node.id", Integer.toString(id));
        settings.put("log.dirs", data.toString());
        settings.put("process.roles", own == null ? "broker" : "broker,controller");
        settings.put("listeners", own == null ? listeners : listeners + ",CONTROLLER://" + own);
        settings.put(
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put(
                "controller.quorum.voters",
                controllers.entrySet().stream()
                        .map(each -> each.getKey() + "@" + each.getValue())
                        .collect(Collectors.joining(",")));
        return settings;
    }

    /** Writes a file of settings. */
    public static void write(Path config, Map<String, String> settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        try (var out = Files.newBufferedWriter(config)) {
            properties.store(out, null);
        }
    }

    /** Writes a KRaft node's settings, and formats the node's data directory. */
    public void format(Path config, Map<String, String> settings) throws IOException {
        write(config, settings);
        Shell.run("", java("kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", config.toString()));
    }

    /** The command of a broker. */
    public ProcessBuilder broker(Path config) {
        return new ProcessBuilder(java("kafka.Kafka", config.toString()));
    }

    /** The command that runs a class of the jars, in a list that the caller may change. */
    public List<String> java(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", jars + "/*"));
        command.addAll(List.of(arguments));
        return command;
    }
}
