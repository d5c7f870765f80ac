package io.gokafka.kit.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the flags of {@code gokafka server}. For one thread. */
public final class BrokerFlags {
    /** Where a broker listens, each as {@code host:port}. */
    public record Listeners(String grpc, String raft, String http, String kafka) {}

    private final List<String> flags = new ArrayList<>();

    /** The flags that each start has. All released versions take these flags. */
    public BrokerFlags(String id, Path data, Listeners listeners) {
        flags.addAll(List.of("--id", id, "--data-dir", data.toString()));
        flags.addAll(List.of("--grpc-addr", listeners.grpc, "--raft-addr", listeners.raft));
        flags.addAll(List.of("--http-addr", listeners.http, "--set", "kafka-addr=" + listeners.kafka));
    }

    /** Adds a setting, as {@code key=value}. */
    public void set(String setting) {
        add(List.of("--set", setting));
    }

    /** Adds flags as they are. */
    public void add(List<String> more) {
        flags.addAll(more);
    }

    /** Names the gRPC addresses of the brokers to join, if there are any. */
    public void join(List<String> members) {
        if (!members.isEmpty()) {
            add(List.of("--join-addr", String.join(",", members)));
        }
    }

    /** Lets a founder begin without a wait for former peers. Earlier versions have no such wait. */
    public void foundAtOnce(Image image) throws IOException {
        if (image.hasSetting("founding-wait")) {
            set("founding-wait=0ms");
        }
    }

    /** The launcher's arguments: a command, such as {@code server}, and then the flags. */
    public String[] after(List<String> command) {
        return Stream.concat(command.stream(), flags.stream()).toArray(String[]::new);
    }
}
