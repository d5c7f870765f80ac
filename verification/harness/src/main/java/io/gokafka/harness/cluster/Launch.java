package io.gokafka.harness.cluster;

import io.gokafka.harness.net.Network.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the process of a broker. */
final class Launch {
    private Launch() {}

    /**
     * Starts it, with its log appended to.
     *
     * @param members brokers to join, perhaps none
     */
    static Process start(Layout layout, Place place, String id, Disk disk, List<String> members) throws IOException {
        return builder(layout, place, id, disk, members).start();
    }

    /** Starts it on another data directory, with a log of its own. */
    static Process startOn(Path data, Path log, ProcessBuilder usual) throws IOException {
        usual.command().set(usual.command().indexOf("--data-dir") + 1, data.toString());
        return usual.redirectOutput(log.toFile()).start();
    }

    static ProcessBuilder builder(Layout layout, Place place, String id, Disk disk, List<String> members) {
        ProcessBuilder builder = new ProcessBuilder(command(layout, place, id, disk, members))
                .directory(layout.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(layout.log(id).toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("GOKAFKA_") || name.contains("JAVA_"));
        builder.environment().putAll(layout.environment());
        builder.environment()
                .replaceAll((key, value) ->
                        value.replace("{clock}", layout.clock(id).toString()));
        builder.environment().put("HARNESS_STALL", disk.stallSign().toString());
        builder.environment().put("HARNESS_SLOW", disk.slowSign().toString());
        return builder;
    }

    private static List<String> command(Layout layout, Place place, String id, Disk disk, List<String> members) {
        List<String> command = new ArrayList<>(place.command());
        command.add(layout.image().resolve("bin/gokafka").toString());
        command.addAll(
                List.of("server", "--id", id, "--data-dir", layout.data(id).toString()));
        command.addAll(List.of(
                "--grpc-addr",
                place.grpc().bind(),
                "--kafka-addr",
                place.kafka().bind()));
        command.addAll(List.of(
                "--raft-addr", place.raft().bind(), "--http-addr", place.http().bind()));
        set(command, "grpc-advertised-addr=" + place.grpc().advertised());
        set(command, "kafka-advertised-addr=" + place.kafka().advertised());
        set(command, "raft-advertised-addr=" + place.raft().advertised());
        command.addAll(Credentials.brokerFlags());
        layout.settings().forEach(s -> set(command, s));
        disk.settings().forEach(s -> set(command, s));
        if (!members.isEmpty()) {
            command.addAll(List.of("--join-addr", String.join(",", members)));
        }
        return command;
    }

    private static void set(List<String> command, String setting) {
        command.add("--set");
        command.add(setting);
    }
}
