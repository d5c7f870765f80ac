package io.gokafka.harness.fault;

import io.gokafka.harness.Folders;
import io.gokafka.harness.Sleep;
import io.gokafka.harness.cluster.Disk;
import io.gokafka.harness.cluster.Node;
import io.gokafka.kit.process.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * What operators do wrong with disks, each with the way back that the broker's message names. A mistake needs a cluster without another fault, and
 * is over when it returns.
 */
final class Mistakes {
    /** By then the other brokers have seen a later state of a disk. */
    private static final long WITNESSED_MILLIS = 5_000;

    private static final long STALL_MILLIS = 12_000;

    private interface Mistake {
        void make(World world, Node node) throws IOException;
    }

    private Mistakes() {}

    static List<Fault> all() {
        return List.of(
                mistake("clone", "the copy of a running broker is started at other ports", Mistakes::startClone),
                mistake("old-disk", "a broker is started on an old snapshot of its disk", Mistakes::restoreSnapshot),
                mistake(
                        "unmounted",
                        "a broker is started without its volume, and then with it",
                        Mistakes::forgetVolume),
                mistake("swapped", "two brokers are started on each other's volumes", Mistakes::swapVolumes),
                mistake("disk-stall", "no write and no sync of a broker returns", Mistakes::stall));
    }

    private static Fault mistake(String name, String description, Mistake mistake) {
        return new OnNode(name, description, Mistakes::victim, (world, node, _) -> {
            mistake.make(world, node);
            world.cluster().nodes().forEach(world.cluster()::awaitReady);
            return Fault.Ongoing.of(node.id(), () -> {});
        });
    }

    private static Optional<Node> victim(World world, Random random) {
        return world.activeVictim().filter(_ -> world.cluster().nodes().stream().allMatch(Node::isReady));
    }

    private static void startClone(World world, Node node) throws IOException {
        Path copy = snapshot(node);
        node.expectRefusal(copy, "storage fork");
        Folders.delete(copy);
    }

    private static void restoreSnapshot(World world, Node node) throws IOException {
        Path copy = snapshot(node);
        Sleep.millis(WITNESSED_MILLIS);
        node.kill();
        node.expectRefusal(copy, "went back in time");
        Folders.delete(copy);
        world.cluster().start(node);
    }

    private static void forgetVolume(World world, Node node) throws IOException {
        node.kill();
        Path volume = snapshot(node);
        node.whileDown(Disk::wipe);
        world.cluster().start(node);
        world.cluster().awaitReady(node);
        node.whileDown(Disk::wipe);
        Files.move(volume, node.disk().data());
        node.expectRefusal(node.disk().data(), "storage rejoin");
        node.disk().rejoin();
        world.cluster().start(node);
    }

    private static void swapVolumes(World world, Node node) throws IOException {
        Node other = world.cluster().nodes().stream()
                .filter(each -> !each.equals(node))
                .findFirst()
                .orElseThrow();
        node.kill();
        other.kill();
        node.expectRefusal(other.disk().data(), "swapped");
        other.expectRefusal(node.disk().data(), "swapped");
        world.cluster().start(node);
        world.cluster().start(other);
    }

    private static void stall(World world, Node node) throws IOException {
        if (!world.clocks()) {
            throw new IOException("a stalled disk needs a C compiler");
        }
        Files.createFile(node.disk().stallSign());
        try {
            Sleep.millis(STALL_MILLIS);
            if (node.isReady()) {
                throw new IllegalStateException(node.id() + " is ready with a stalled disk");
            }
        } finally {
            Files.delete(node.disk().stallSign());
        }
    }

    private static Path snapshot(Node node) throws IOException {
        Path copy = node.disk().data().resolveSibling("copy-of-" + node.id());
        node.pause();
        try {
            Shell.run("cp", "-a", node.disk().data().toString(), copy.toString());
        } finally {
            node.resume();
        }
        return copy;
    }
}
