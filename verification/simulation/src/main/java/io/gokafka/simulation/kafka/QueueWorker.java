package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.kit.queue.Delivery;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.ShareSessionClient.Verdict;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A worker of a share group. Accepts most records, and releases or rejects others. Now and then the worker renews its locks, stalls beyond them,
 * or ends with records in its hands and begins as a new member.
 */
public final class QueueWorker extends Application {

    private static final int MAX_FETCHES_PER_STEP = 3;
    private static final int MAX_STALLED_LOCKS = 4;
    /** One record in so many is released by every worker, until the record has used up its deliveries. */
    private static final int POISON_ONE_IN = 12;

    /** The share group, its topic, how long its locks last, and the most records that a fetch asks for. */
    public record Queue(String group, String topic, int partitions, Duration lockDuration, int maxRecords) {}

    private final Queue queue;
    private final LeaderTerms terms;
    private final Session session;
    private final Map<String, ShareSessionClient> sessions = new LinkedHashMap<>();
    private ShareMembership membership;
    private int members;
    /** A lost request of this member may still arrive, and end any of the member's locks. */
    private boolean hasLostRequest;

    /** A worker that has not joined yet. */
    public QueueWorker(String name, Dialer dialer, ClientHistory history, Queue queue, LeaderTerms terms) {
        super(name, Library.JAVA, dialer, history);
        this.queue = queue;
        this.terms = terms;
        session = new Session(library, dialer);
        membership = new ShareMembership(session, queue.group, name, queue.topic);
    }

    @Override
    boolean step() throws InterruptedException {
        membership.heartbeatIfDue();
        List<TopicPartition> assigned = membership.partitions();
        if (assigned.isEmpty()) {
            return false;
        }
        Destination leader = new Destination.Leader(assigned.get(chance.below(assigned.size())));
        Optional<String> host = session.locate(leader);
        Optional<ShareSessionClient> client = host.flatMap(this::sessionAt);
        boolean isServed = client.isPresent() && work(host.orElseThrow(), client.get());
        if (client.filter(ShareSessionClient::isOver).isPresent() && sessions.remove(host.orElseThrow()) != null) {
            client.get().disconnect();
            hasLostRequest |= client.get().hasLostRequest();
        }
        if (isServed) {
            session.succeeded();
        } else {
            session.backOff(leader);
        }
        return isServed;
    }

    private Optional<ShareSessionClient> sessionAt(String host) {
        return Optional.ofNullable(sessions.computeIfAbsent(
                host,
                _ -> dialer.connect(host)
                        .map(connection -> new ShareSessionClient(membership.member(), connection))
                        .orElse(null)));
    }

    /** Fetches a few times. Each fetch carries the acknowledgements of the fetch before. */
    private boolean work(String host, ShareSessionClient client) throws InterruptedException {
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicPartition partition : membership.partitions()) {
            if (session.locate(new Destination.Leader(partition))
                    .filter(host::equals)
                    .isPresent()) {
                partitions.add(partition);
            }
        }
        List<Verdict> verdicts = List.of();
        for (int i = chance.below(MAX_FETCHES_PER_STEP); i >= 0; i--) {
            Optional<List<Delivery>> held = fetch(host, client, partitions, verdicts);
            if (held.isEmpty() || held.get().isEmpty()) {
                return held.isPresent();
            }
            if (!process(client, held.get())) {
                return false;
            }
            verdicts = held.get().stream()
                    .map(each -> new Verdict(each, decide(each)))
                    .toList();
        }
        var _ = client.acknowledge(verdicts, false);
        return !client.isOver();
    }

    /** Empty when the fetch has failed for the session, or has brought only errors. */
    private Optional<List<Delivery>> fetch(
            String host, ShareSessionClient client, List<TopicPartition> partitions, List<Verdict> verdicts)
            throws InterruptedException {
        Map<TopicPartition, OptionalLong> termsBefore = new HashMap<>();
        partitions.forEach(partition -> termsBefore.put(partition, terms.of(host, partition)));
        long sentAt = System.nanoTime();
        boolean isExact = chance.below(2) == 0;
        Optional<List<ShareFetchResponseData.PartitionData>> answer =
                client.fetch(partitions, verdicts, 1 + chance.below(queue.maxRecords), isExact);
        boolean hasFailed = answer.isEmpty();
        List<Delivery> held = new ArrayList<>();
        for (ShareFetchResponseData.PartitionData data : answer.orElse(List.of())) {
            TopicPartition partition = new TopicPartition(queue.topic, data.partitionIndex());
            hasFailed |= hasFailed(partition, Errors.forCode(data.errorCode()));
            OptionalLong term = terms.of(host, partition);
            Delivery.Fetch fetch = new Delivery.Fetch(
                    membership.member().id(),
                    partition,
                    term.equals(termsBefore.get(partition)) ? term : OptionalLong.empty(),
                    sentAt,
                    System.nanoTime());
            held.addAll(deliveries(fetch, data));
        }
        held.forEach(history::delivered);
        locked(held, sentAt);
        return hasFailed && held.isEmpty() ? Optional.empty() : Optional.of(held);
    }

    /** Kafka's consumer throws from {@code poll} for any error but these. */
    private boolean hasFailed(TopicPartition partition, Errors error) {
        return switch (error) {
            case NONE -> false;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION -> {
                Story.tell(() -> "fetch of " + partition + ": " + error.name());
                session.forget(new Destination.Leader(partition));
                yield true;
            }
            default -> throw session.givesUp(ApiKeys.SHARE_FETCH, error);
        };
    }

    /** Each acquired offset has a record: the broker skips markers, and only ordered queues lose jobs to compaction. */
    private static List<Delivery> deliveries(Delivery.Fetch fetch, ShareFetchResponseData.PartitionData data) {
        Map<Long, String> values = new HashMap<>();
        RecordBatches.in(((MemoryRecords) data.records()).buffer()).forEach(batch -> {
            if (!batch.isControl()) {
                batch.records().forEach(each -> values.put(each.offset(), Objects.requireNonNull(each.valueText())));
            }
        });
        List<Delivery> deliveries = new ArrayList<>();
        for (ShareFetchResponseData.AcquiredRecords range : data.acquiredRecords()) {
            Story.tell(() -> "holds " + data.partitionIndex() + "@" + range.firstOffset() + ".." + range.lastOffset()
                    + ", delivery " + range.deliveryCount());
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                String value = values.get(offset);
                if (value == null) {
                    throw new Violation(
                            "offset " + offset + " of " + fetch.partition() + " is acquired without a record");
                }
                deliveries.add(new Delivery(fetch, offset, value, range.deliveryCount()));
            }
        }
        return deliveries;
    }

    private void locked(List<Delivery> held, long requestSentAt) {
        if (!hasLostRequest) {
            held.forEach(each -> each.lockedUntil(requestSentAt + queue.lockDuration.toNanos()));
        }
    }

    /** Takes its time over the records. False when the worker or its session has ended meanwhile. */
    private boolean process(ShareSessionClient client, List<Delivery> held) throws InterruptedException {
        long lock = queue.lockDuration.toNanos();
        if (blunders(hasLostRequest ? 3 : 14)) {
            held.forEach(each -> each.letGo(System.nanoTime()));
            restart(client);
            return false;
        }
        if (blunders(14)) {
            Story.tell(() -> "stalls");
            // A live member's locks last one lock duration for each record that it holds.
            long allowed = lock * (1 + chance.below(Math.min(held.size(), MAX_STALLED_LOCKS)));
            Thread.sleep(Duration.ofNanos(allowed + chance.between(-lock / 10, lock / 2)));
        } else if (blunders(14)) {
            Thread.sleep(Duration.ofNanos(lock * 3 / 4));
            long sentAt = System.nanoTime();
            List<Integer> renewed = client.acknowledge(
                    held.stream()
                            .map(each -> new Verdict(each, AcknowledgeType.RENEW))
                            .toList(),
                    false);
            if (client.isOver()) {
                held.forEach(each -> each.letGo(sentAt));
                return false;
            }
            locked(
                    held.stream()
                            .filter(each -> renewed.contains(each.partition().partition()))
                            .toList(),
                    sentAt);
            Thread.sleep(Duration.ofNanos(lock * 3 / 4));
        } else {
            Thread.sleep(Duration.ofNanos(chance.between(0, lock >> (3 + chance.below(6)))));
        }
        return true;
    }

    static boolean isPoison(Delivery delivery) {
        return Math.floorMod(delivery.job().hashCode(), POISON_ONE_IN) == 0;
    }

    private AcknowledgeType decide(Delivery delivery) {
        if (blunders(isPoison(delivery) ? 1 : 8)) {
            return AcknowledgeType.RELEASE;
        }
        return blunders(12) ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    private void restart(ShareSessionClient busy) throws InterruptedException {
        switch (chance.below(3)) {
            case 0 -> Story.tell(() -> "loses its machine, so no connection is closed");
            case 1 -> {
                Story.tell(() -> "crashes");
                sessions.values().forEach(ShareSessionClient::disconnect);
            }
            default -> {
                Story.tell(() -> "is closed");
                var _ = busy.acknowledge(List.of(), true);
                membership.leave();
                sessions.values().forEach(ShareSessionClient::disconnect);
            }
        }
        sessions.clear();
        hasLostRequest = false;
        membership = new ShareMembership(session, queue.group, name + "-" + ++members, queue.topic);
    }
}
