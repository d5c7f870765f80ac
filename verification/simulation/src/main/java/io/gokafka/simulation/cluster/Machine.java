package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A machine for one broker: its address, disk and data directory, and the broker's process while one runs. */
final class Machine {
    static final int HTTP_PORT = 8080;
    static final int NATIVE_PORT = 9092;
    static final int KAFKA_PORT = 29092;

    /** Whether a broker is meant to run here. */
    enum Duty {
        UNUSED,
        MEMBER,
        LEAVING,
        /** The disk is gone, and the broker is being removed. */
        LOST
    }

    private final Cluster cluster;
    private final int node;
    private final Disk disk;
    private Duty duty = Duty.UNUSED;
    private int directories;
    private int starts;
    private long clockOffsetMillis;
    private @Nullable BrokerProcess running;

    Machine(Cluster cluster, int node) {
        this.cluster = cluster;
        this.node = node;
        disk = new Disk(cluster.chance());
    }

    /** The number of this machine in the network. */
    int node() {
        return node;
    }

    BrokerId id() {
        return new BrokerId("b" + (node + 1));
    }

    HostPort address(int port) {
        return new HostPort("127.0.0." + (node + 1), port);
    }

    Disk disk() {
        return disk;
    }

    Duty duty() {
        return duty;
    }

    void duty(Duty now) {
        duty = now;
    }

    Optional<BrokerProcess> running() {
        return Optional.ofNullable(running);
    }

    /** Starts the broker, unless the broker runs or is not meant to. */
    void start() {
        if (running == null && (duty == Duty.MEMBER || duty == Duty.LEAVING)) {
            running = new BrokerProcess(cluster, this, id() + "#" + ++starts);
            running.process().clockOffset(clockOffsetMillis);
            running.begin(settings());
        }
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>(cluster.scenario().settings());
        settings.put("id", id().value());
        settings.put(
                "data-dir", cluster.folder().resolve(id() + "-" + directories).toString());
        settings.put("storage", SimulatedPlugins.NAME);
        settings.put("consensus", SimulatedPlugins.NAME);
        settings.put("transports", SimulatedPlugins.NAME + ',' + SimulatedPlugins.KAFKA);
        settings.put("raft-addr", address(19092).toString());
        settings.put("http-addr", address(HTTP_PORT).toString());
        if (node > 0 || directories > 0) {
            settings.put(
                    "join-addr",
                    cluster.machines(Duty.MEMBER).stream()
                            .filter(other -> other.node != node)
                            .map(other -> other.address(NATIVE_PORT).toString())
                            .collect(Collectors.joining(",")));
        }
        return settings;
    }

    /** Cuts the power. */
    void crash() {
        BrokerProcess ended = running;
        if (ended != null) {
            running = null;
            ended.process().kill();
            disk.crash();
            cluster.failureDetector().changed();
        }
    }

    /** Cuts the power, and replaces the whole data directory by an empty one. */
    void replaceDisk() {
        crash();
        disk.erase();
        directories++;
    }

    void setClock(long offsetMillis) {
        clockOffsetMillis = offsetMillis;
        running().ifPresent(broker -> broker.process().clockOffset(offsetMillis));
    }

    @Override
    public String toString() {
        return id().value();
    }
}
