package io.gokafka.harness.power;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.kit.process.Shell;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The file systems of all brokers, on loop devices over {@code cached_disks.py}. For one thread. */
final class CachedDisks {
    private static final String DISK_SIZE = "512M";
    private static final String CUT = "cut ";

    private final Path program;
    private final Path folder;
    private final Path devices;
    private final String fileSystem;
    private final List<String> brokers;
    private final Deque<Path> mounts = new ArrayDeque<>();
    private @Nullable Process process;

    CachedDisks(Path program, Path folder, String fileSystem, List<String> brokers) {
        this.program = program;
        this.folder = folder;
        this.devices = folder.resolve("devices");
        this.fileSystem = fileSystem;
        this.brokers = brokers;
    }

    /** The mount point, which is the broker's data directory. */
    Path volume(String broker) {
        return folder.resolve("data").resolve(broker);
    }

    private static String imageName(String broker) {
        return broker + ".img";
    }

    void format() throws IOException {
        Files.createDirectories(devices);
        for (String broker : brokers) {
            String image = folder.resolve(imageName(broker)).toString();
            Shell.run("truncate", "--size", DISK_SIZE, image);
            Shell.run("mkfs." + fileSystem, "-q", "-b", fileSystem.equals("xfs") ? "size=4096" : "4096", image);
            Files.createDirectories(volume(broker));
        }
    }

    /** Mounts the file systems, which replay their journals. The seed decides which blocks the next cut loses. */
    void mount(long seed) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("/usr/bin/python3", "-B", program.toString(), devices.toString(), Long.toString(seed)));
        brokers.forEach(broker -> command.add(folder.resolve(imageName(broker)).toString()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        var _ = readAnswer("on");
        mounts.push(devices);
        for (String broker : brokers) {
            // The kernel frees such a loop device together with its mount.
            Shell.run(
                    "mount",
                    "-t",
                    fileSystem,
                    "-o",
                    "loop",
                    devices.resolve(imageName(broker)).toString(),
                    volume(broker).toString());
            mounts.push(volume(broker));
        }
    }

    /** Has all disks cut, and the processes killed, after so many flushes of a broker's disk. Replaces an earlier order. */
    void orderCut(String broker, int flushes, List<Long> pids) throws IOException {
        var orders = running().outputWriter(UTF_8);
        orders.write(imageName(broker) + " " + flushes + " "
                + pids.stream().map(String::valueOf).collect(Collectors.joining(" ")) + "\n");
        orders.flush();
    }

    boolean isCut() throws IOException {
        return running().inputReader(UTF_8).ready();
    }

    /** Waits for the ordered cut, and returns how many blocks the caches have lost. */
    int awaitCut() throws IOException {
        return Integer.parseInt(readAnswer(CUT));
    }

    private String readAnswer(String prefix) throws IOException {
        Await.until(
                "the disks answer",
                Machines.TIMEOUT,
                () -> running().inputReader(UTF_8).ready() || !running().isAlive());
        String line = running().inputReader(UTF_8).readLine();
        if (line == null || !line.startsWith(prefix)) {
            throw new IOException(program + (line == null ? " has ended" : " says: " + line));
        }
        return line.substring(prefix.length());
    }

    private Process running() {
        return Objects.requireNonNull(process, "the disks are not mounted");
    }

    /** Undoes a whole or a partial {@link #mount}. No broker may run. */
    void unmount() {
        try {
            while (!mounts.isEmpty()) {
                String mount = mounts.pop().toString();
                // A loop device lets go of its file a moment after the unmount.
                Await.until(mount + " is unmounted", Machines.TIMEOUT, () -> Shell.succeeds("umount", mount));
            }
        } finally {
            if (process != null) {
                process.destroyForcibly().onExit().join();
                process = null;
            }
        }
    }
}
