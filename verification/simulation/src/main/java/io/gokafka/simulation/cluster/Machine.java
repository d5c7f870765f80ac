package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.simulation.runtime.Story;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** A disk with its data directory. */
    record Volume(Disk disk, Path directory) {}

    private final Cluster cluster;
    private final int node;
    private BrokerId id;
    private Disk disk;
    private Path directory;
    private Optional<List<Machine>> joinList = Optional.empty();
    private boolean expectsRefusal;
    private Duty duty = Duty.UNUSED;
    private int directories;
    private int starts;
    private long clockOffsetMillis;
    private @Nullable BrokerProcess running;

    Machine(Cluster cluster, int node) {
        this.cluster = cluster;
        this.node = node;
        id = new BrokerId("b" + (node + 1));
        disk = new Disk(cluster.chance());
        directory = cluster.folder().resolve(node + "-0");
    }

    /** The number of this machine in the network. */
    int node() {
        return node;
    }

    BrokerId id() {
        return id;
    }

    HostPort address(int port) {
        return new HostPort("127.0.0." + (node + 1), port);
    }

    Disk disk() {
        return disk;
    }

    Path dataDirectory() {
        return directory;
    }

    private Path newDirectory() {
        return cluster.folder().resolve(node + "-" + ++directories);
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
        settings.put("data-dir", dataDirectory().toString());
        settings.put("storage", SimulatedPlugins.NAME);
        settings.put("consensus", SimulatedPlugins.NAME);
        settings.put("transports", SimulatedPlugins.NAME + ',' + SimulatedPlugins.KAFKA);
        settings.put("raft-addr", address(19092).toString());
        settings.put("http-addr", address(HTTP_PORT).toString());
        settings.put(
                "join-addr",
                joinList.orElseGet(this::otherMembers).stream()
                        .map(other -> other.address(NATIVE_PORT).toString())
                        .collect(Collectors.joining(",")));
        return settings;
    }

    /** None for the first start of the first machine. */
    private List<Machine> otherMembers() {
        return cluster.machines(Duty.MEMBER).stream()
                .filter(other -> other.node != node && (node > 0 || directories > 0))
                .toList();
    }

    /** Gives every start the same {@code join-addr}. Without this, a broker lists the other members. */
    void joinThrough(List<Machine> machines) {
        joinList = Optional.of(machines);
    }

    /** From the next start on, the broker has the name and the {@code join-addr} of another machine's broker. */
    void imitate(Machine other) {
        id = other.id;
        joinList = other.joinList;
    }

    /** The cluster is to refuse the broker once. Any other refusal fails the run. */
    void expectRefusal() {
        expectsRefusal = true;
    }

    boolean expectsRefusal() {
        return expectsRefusal;
    }

    /** The broker has exited because of its configuration or its data directory. */
    void refused(ConfigException why) {
        Story.tell(() -> "is refused: " + why.getMessage());
        if (!expectsRefusal) {
            throw why;
        }
        expectsRefusal = false;
        crash();
    }

    /** An empty disk. */
    Volume newVolume() {
        return new Volume(new Disk(cluster.chance()), newDirectory());
    }

    /** A copy of what is durable on this machine's disk. */
    Volume snapshot() {
        Path copy = newDirectory();
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.toList()) {
                Files.copy(path, copy.resolve(directory.relativize(path)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Volume(disk.copy(), copy);
    }

    /** Cuts the power, and puts a disk in. Returns the disk that was there. */
    Volume mount(Volume volume) {
        crash();
        Volume old = new Volume(disk, directory);
        disk = volume.disk();
        directory = volume.directory();
        return old;
    }

    /** Cuts the power. */
    void crash() {
        BrokerProcess ended = running;
        if (ended != null) {
            running = null;
            ended.process().kill();
            disk.crash();
        }
    }

    /** Cuts the power, and replaces the whole data directory by an empty one. */
    void replaceDisk() {
        crash();
        disk.erase();
        directory = newDirectory();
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
