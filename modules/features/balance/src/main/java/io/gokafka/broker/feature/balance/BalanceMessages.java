package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.api.request.DescribeBalance.Work;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Rebalancing and repair messages, for the status and the log. Pure. */
final class BalanceMessages {
    private BalanceMessages() {}

    /** The problems that need an operator's attention, worst first. */
    static List<String> attention(BalanceImage balance, Optional<String> repairObstacle) {
        List<String> sentences = new ArrayList<>();
        repairObstacle.ifPresent(obstacle -> sentences.add("Repair is blocked: " + obstacle + "."));
        balance.drained().stream()
                .sorted()
                .forEach(broker -> sentences.add("Broker " + broker
                        + " is drained, so it is exempt from repair and rebalancing is on hold. When maintenance is done, run"
                        + " 'gokafka brokers drain " + broker + " --cancel'."));
        if (balance.mode() == Mode.NOT_STARTED) {
            sentences.add(
                    "Automatic rebalancing and repair are available, but stay off in an upgraded cluster until"
                            + " you run 'gokafka brokers balance --start'. Preview the plan with 'gokafka brokers balance --dry-run'.");
        }
        return sentences;
    }

    /** For example, "brokers a, b". */
    static String brokers(Collection<BrokerId> brokers) {
        return (brokers.size() == 1 ? "broker " : "brokers ")
                + brokers.stream().sorted().map(BrokerId::value).collect(Collectors.joining(", "));
    }

    /** For example, "1 move" or "2 moves". */
    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    static String work(Work work) {
        return count(work.moves(), "move") + " (" + work.bytes() + " bytes) and "
                + count(work.leaderChanges(), "leader change");
    }

    /** Rounded up to seconds, or to minutes above two minutes. */
    static String time(Duration time) {
        long seconds = Math.ceilDiv(Math.max(0, time.toMillis()), 1000);
        return seconds > 120 ? Math.ceilDiv(seconds, 60) + " min" : seconds + " s";
    }
}
