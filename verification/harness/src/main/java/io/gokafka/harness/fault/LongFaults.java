package io.gokafka.harness.fault;

import io.gokafka.harness.cluster.Node;
import io.gokafka.harness.workload.Ledger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * The faults and planned changes that take turns from seed to seed, and last for half of a run.
 *
 * <p>Each of these faults is in every fourth seed:
 *
 * <ul>
 *   <li>{@code two-down}: two of five brokers are down.
 *   <li>{@code outage}: a coordinator of transactions stays up without its majority, for 25 s at least. Transactions
 *       time out after 10 s.
 *   <li>{@code move}: replicas move, about three a second, those of the coordinators too.
 *   <li>{@code remove}: {@code brokers remove} takes a running broker out, which then joins anew.
 * </ul>
 *
 * <p>For moves and a removal, a cluster of three gets a fourth broker.
 */
final class LongFaults {
    static final String TWO_DOWN = "two-down";

    /** The coordinator's check and the clients' retries come some seconds after a transaction's time-out. */
    private static final Duration OUTAGE = Ledger.TRANSACTION_TIMEOUT.plusSeconds(15);

    private LongFaults() {}

    /** SIGKILL of the chosen brokers, which stay down to the end. */
    private record Down(String name, String description, BiFunction<World, Random, List<Node>> choice)
            implements Fault {
        @Override
        public Optional<Ongoing> begin(World world, Random random) {
            List<Node> nodes = choice.apply(world, random);
            if (nodes.isEmpty()) {
                return Optional.empty();
            }
            nodes.parallelStream().forEach(Node::kill);
            return Optional.of(Ongoing.of(
                    "SIGKILL of " + ProcessFaults.ids(nodes), () -> ProcessFaults.startAll(world.cluster(), nodes)));
        }
    }

    private static List<Node> two(World world, Random random) {
        List<Node> nodes = new ArrayList<>(world.cluster().nodes());
        Collections.shuffle(nodes, random);
        return nodes.size() < 2 ? List.of() : nodes.subList(0, 2);
    }

    /** When another fault hides who leads, any two brokers. */
    private static List<Node> followersOfCoordinator(World world, Random random) {
        List<Node> followers = world.scout().followersOfATransactionCoordinator(random);
        return followers.isEmpty() ? two(world, random) : followers;
    }

    /** In the order of their turns. */
    static List<Fault> all() {
        return List.of(
                new InTurn(
                        new Down(
                                TWO_DOWN,
                                "SIGKILL of two brokers; a seed that has it among all faults chooses five",
                                LongFaults::two),
                        Duration.ZERO),
                new InTurn(
                        new Down(
                                "outage",
                                "a coordinator of transactions has no majority for longer than their time-out, "
                                        + OUTAGE.toSeconds() + " s at least",
                                LongFaults::followersOfCoordinator),
                        OUTAGE),
                new InTurn(new RepeatedMoves(), Duration.ZERO),
                new InTurn(new PlannedRemoval(), Duration.ZERO));
    }
}
