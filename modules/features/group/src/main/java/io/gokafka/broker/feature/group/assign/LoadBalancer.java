package io.gokafka.broker.feature.group.assign;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evens out the members' loads. A member can pass a partition to any other subscriber of its topic, and such moves form chains. As long as
 * a chain leads from a member to one with at least two fewer partitions, every link of the shortest such chain passes on one partition. The
 * first member loses one, the last gains one, and the others are unchanged. When no such chain remains, the assignment is optimal: this is
 * load balancing with unit jobs and restricted machines, which augmenting paths solve (Harvey et al., "Semi-matchings for bipartite graphs
 * and load balancing", 2006).
 *
 * <p>Cost: one breadth-first search per chain, plus one shared by all members without a chain. Not thread-safe.
 */
public final class LoadBalancer {
    private final Loads loads;

    /** Members from which no chain improves the balance, so no chain through them will either. */
    private final Set<String> settled = new HashSet<>();

    public LoadBalancer(Loads loads) {
        this.loads = loads;
    }

    public void balance() {
        for (Optional<String> heaviest = heaviest(); heaviest.isPresent(); heaviest = heaviest()) {
            if (loads.size(heaviest.get()) - loads.smallest() <= 1) {
                return;
            }
            relieve(heaviest.get());
        }
    }

    private Optional<String> heaviest() {
        return loads.members().stream()
                .filter(m -> !settled.contains(m))
                .max(Comparator.comparingInt(loads::size).thenComparing(Comparator.reverseOrder()));
    }

    private void relieve(String from) {
        Map<String, Link> links = new HashMap<>();
        Set<String> seenMembers = new HashSet<>(Set.of(from));
        Set<String> seenTopics = new HashSet<>();
        Queue<String> queue = new ArrayDeque<>(Set.of(from));
        while (!queue.isEmpty()) {
            for (Link link : linksFrom(queue.remove(), seenTopics, seenMembers)) {
                links.put(link.to(), link);
                if (loads.size(link.to()) <= loads.size(from) - 2) {
                    shift(link, links);
                    return;
                }
                queue.add(link.to());
            }
        }
        settled.addAll(seenMembers);
    }

    /** The links to unvisited members through unvisited topics, least loaded member first. */
    private List<Link> linksFrom(String member, Set<String> seenTopics, Set<String> seenMembers) {
        return loads.topicsOf(member).stream()
                .filter(seenTopics::add)
                .flatMap(topic -> loads.subscribers(topic).stream()
                        .filter(to -> !settled.contains(to) && seenMembers.add(to))
                        .map(to -> new Link(member, to, topic)))
                .sorted(Comparator.comparingInt((Link link) -> loads.size(link.to()))
                        .thenComparing(Link::to))
                .toList();
    }

    /** Works backward from the end, so that each member still has the partition that it passes on. */
    private void shift(Link last, Map<String, Link> links) {
        for (@Nullable Link link = last; link != null; link = links.get(link.from())) {
            loads.move(link.from(), link.to(), link.topic());
        }
    }

    /** A possible move of one of the topic's partitions between two members. */
    private record Link(String from, String to, String topic) {}
}
