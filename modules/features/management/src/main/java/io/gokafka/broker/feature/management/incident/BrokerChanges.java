package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Logs the brokers that join, leave, become unreachable and return. All times are of {@link System#nanoTime}. For one thread. */
final class BrokerChanges {
    /** Brokers that start together, and a broker that joins, need a moment to connect. */
    private static final Duration TO_CONNECT = Duration.ofSeconds(10);

    private sealed interface State {}

    /** This broker has not reached the member yet. */
    private record Awaited(long since) implements State {}

    private record Reached() implements State {}

    private record Lost(long since) implements State {}

    private final BiConsumer<Level, String> log;
    private final Map<BrokerId, State> states = new HashMap<>();

    BrokerChanges(BiConsumer<Level, String> log) {
        this.log = log;
    }

    /** Returns how many members have become unreachable. */
    int observe(Observation cluster, long now) {
        followMembers(cluster.members(), now);
        List<BrokerId> lost = new ArrayList<>();
        List<BrokerId> back = new ArrayList<>();
        long longest = 0;
        for (BrokerId member : cluster.members()) {
            State before = states.get(member);
            if (cluster.reachable().contains(member)) {
                states.put(member, new Reached());
                if (before instanceof Lost(long since)) {
                    back.add(member);
                    longest = Math.max(longest, now - since);
                }
            } else if (before instanceof Reached) {
                states.put(member, new Lost(now));
                lost.add(member);
            } else if (before instanceof Awaited(long since) && now - since >= TO_CONNECT.toNanos()) {
                states.put(member, new Lost(since));
                lost.add(member);
            }
        }
        String reached = "; this broker reaches " + cluster.reachable().size() + " of "
                + IncidentText.count(cluster.members().size(), "broker");
        if (!lost.isEmpty()) {
            log.accept(
                    Level.WARNING,
                    IncidentText.brokersAre(lost) + " unreachable (stopped, frozen or cut off)" + reached);
        }
        if (!back.isEmpty()) {
            String after = (back.size() == 1 ? "" : "up to ") + IncidentText.time(Duration.ofNanos(longest));
            log.accept(Level.INFO, IncidentText.brokersAre(back) + " reachable again after " + after + reached);
        }
        return lost.size();
    }

    private void followMembers(List<BrokerId> members, long now) {
        boolean isFirst = states.isEmpty();
        List<BrokerId> removed =
                states.keySet().stream().filter(id -> !members.contains(id)).toList();
        for (BrokerId broker : removed) {
            states.remove(broker);
            log.accept(Level.INFO, "broker " + broker + " was removed from the cluster");
        }
        for (BrokerId broker : members) {
            if (states.putIfAbsent(broker, new Awaited(now)) == null && !isFirst) {
                log.accept(Level.INFO, "broker " + broker + " has joined the cluster");
            }
        }
    }
}
