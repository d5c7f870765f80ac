package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.feature.share.LockAllowance.Workload;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.RequestRouter;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks on paced members whose locks are overdue, and then prolongs or releases the locks as {@link LockAllowance} decides.
 *
 * <p>Threading: one worker calls {@link #tick}, which does not block. A group with overdue locks gets a virtual thread.
 */
final class LockKeeper {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_CHECKS = 64;

    private record Members(String group, List<String> ids) {}

    private static final PeerRequest<Members, List<Workload>> WORKLOADS = new PeerRequest<>(
            "share.workloads",
            PeerCodecs.of(
                    (members, out) -> out.text(members.group).texts(members.ids),
                    in -> new Members(in.text(), PeerCodecs.list(in, ByteReader::text))),
            PeerCodecs.listOf(
                    (each, out) -> out.number(each.records()).number(each.quietNanos()),
                    in -> new Workload(in.number(), in.number())));

    private final ShareServices services;
    private final ShareSessions sessions;
    private final ShareQueues queues;
    private final Set<String> checking = ConcurrentHashMap.newKeySet();

    LockKeeper(ShareServices services, ShareSessions sessions, ShareQueues queues) {
        this.services = services;
        this.sessions = sessions;
        this.queues = queues;
    }

    void addTo(RequestRouter router) {
        router.addBlocking(WORKLOADS, (members, _) -> workloads(members));
    }

    void tick() {
        Map<String, Set<String>> overdue = new LinkedHashMap<>();
        for (ShareQueue queue : queues.all()) {
            String group = queue.key().group();
            if (queue.isOpen() && !checking.contains(group)) {
                queue.overdueMembers()
                        .forEach(id -> overdue.computeIfAbsent(group, _ -> new TreeSet<>())
                                .add(id));
            }
        }
        overdue.forEach((group, ids) -> {
            if (checking.size() < MAX_CHECKS && checking.add(group)) {
                Thread.ofVirtual().name("share-lock-check").start(() -> check(new Members(group, List.copyOf(ids))));
            }
        });
    }

    private void check(Members members) {
        try {
            Map<String, Workload> live = liveWorkloads(members);
            for (ShareQueue queue : queues.of(members.group)) {
                queue.decideOverdue(Set.copyOf(members.ids), live);
            }
        } catch (InterruptedException _) {
            // These threads are never interrupted. If one is, the next tick checks again.
        } finally {
            checking.remove(members.group);
        }
    }

    private Map<String, Workload> liveWorkloads(Members members) throws InterruptedException {
        Map<String, Workload> all = new ConcurrentHashMap<>();
        ClusterCaller.forEach(
                services.image().brokers().stream()
                        .map(ClusterRecord.BrokerRegistered::id)
                        .toList(),
                broker -> {
                    List<Workload> there = workloadsOn(broker, members);
                    for (int i = 0; i < there.size(); i++) {
                        all.merge(members.ids.get(i), there.get(i), Workload::plus);
                    }
                });
        try {
            all.keySet()
                    .retainAll(
                            services
                                    .calls()
                                    .askGroupOnce(members.group, new DescribeGroup(members.group), TIMEOUT)
                                    .members()
                                    .stream()
                                    .map(DescribeGroup.Member::id)
                                    .collect(Collectors.toSet()));
        } catch (RequestException _) {
            // No response does not mean that the members have left.
        }
        return all;
    }

    private List<Workload> workloadsOn(BrokerId broker, Members members) throws InterruptedException {
        try {
            return WORKLOADS.ask(members, call -> services.kernel().caller().ask(broker, call, TIMEOUT));
        } catch (RequestException _) {
            return Collections.nCopies(members.ids.size(), Workload.UNKNOWN);
        }
    }

    private List<Workload> workloads(Members members) {
        Map<String, Long> held = new HashMap<>();
        for (ShareQueue queue : queues.of(members.group)) {
            queue.inspect(partition -> partition.locks().countByMember())
                    .forEach((id, count) -> held.merge(id, count, Long::sum));
        }
        return members.ids.stream()
                .map(id -> new Workload(
                        held.getOrDefault(id, 0L),
                        sessions.find(new ShareSession.Id(members.group, id))
                                .map(session -> session.pace().nanosSinceAcknowledgement(services.nanos()))
                                .orElse(Long.MAX_VALUE)))
                .toList();
    }
}
