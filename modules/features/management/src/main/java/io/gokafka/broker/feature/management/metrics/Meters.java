package io.gokafka.broker.feature.management.metrics;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Security;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.http.Exposition;
import io.gokafka.common.request.RequestTypes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A broker's counters. They wrap the components that they measure, which therefore know nothing about them, and with {@code metrics=false}
 * nothing is wrapped.
 *
 * <p>Threading: thread-safe and lock-free.
 */
public final class Meters {
    private record OfRequests(Histogram durations, Map<ErrorCode, LongAdder> errors) {}

    private record OfTopic(Optional<UUID> id, LongAdder recordsIn, LongAdder bytesIn, LongAdder bytesOut) {}

    private final boolean isOn;
    private final TopicDirectory known;
    private final Map<Class<?>, OfRequests> requests = new HashMap<>();
    private final Map<String, OfTopic> topics = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> connections = new ConcurrentSkipListMap<>();
    private final Histogram syncs = new Histogram();

    /** Traffic is only counted for topics that exist. */
    public Meters(boolean isOn, TopicDirectory known) {
        this.isOn = isOn;
        this.known = known;
        for (Class<?> kind : RequestTypes.ALL) {
            requests.put(kind, new OfRequests(new Histogram(), new ConcurrentSkipListMap<>()));
        }
    }

    /** Whether anything is counted. */
    public boolean isOn() {
        return isOn;
    }

    /** Counts the requests to a broker. */
    public Requests watch(Requests broker) {
        return isOn ? new MeteredRequests(broker, this) : broker;
    }

    /** Times the fsyncs of a consensus plugin. */
    public Consensus watch(Consensus consensus) {
        return isOn ? new MeteredConsensus(consensus, syncs) : consensus;
    }

    /** Counts the connections that a transport admits. */
    public Security watch(String transport, Security security) {
        LongAdder open = connections.computeIfAbsent(transport, _ -> new LongAdder());
        AddressLimit counting = new CountedConnections(security.connections(), open);
        return new Security(
                security.mode(), security.tls(), security.logins(), security.rights(), security.quotas(), counting);
    }

    void answered(Request<?> request, long nanos, @Nullable Response response, @Nullable Throwable fault) {
        OfRequests kind = Objects.requireNonNull(requests.get(request.getClass()));
        kind.durations().add(nanos);
        if (response instanceof Fetch.Result fetched) {
            for (Fetch.PartitionResult partition : fetched.partitions()) {
                if (partition.records().size() > 0) {
                    topic(partition.topic()).bytesOut().add(partition.records().size());
                }
            }
        } else if (response instanceof ShareFetch.Result acquired) {
            for (ShareFetch.PartitionResult partition : acquired.partitions()) {
                if (partition.records().size() > 0) {
                    SharedPartition name = partition.partition();
                    name.topicId()
                            .map(id -> known.find(id).map(TopicDirectory.Topic::name))
                            .orElse(Optional.of(name.topic()))
                            .ifPresent(topic -> topic(topic)
                                    .bytesOut()
                                    .add(partition.records().size()));
                }
            }
        } else if (response instanceof ReceiveJobs.Result received) {
            received.jobs().forEach(job -> topic(job.topic()).bytesOut().add(job.sizeInBytes()));
        } else if (response != null && request instanceof Produce produce) {
            OfTopic topic = topic(produce.topicId()
                    .flatMap(known::find)
                    .map(TopicDirectory.Topic::name)
                    .orElse(produce.topic()));
            topic.recordsIn().add(produce.batch().recordCount());
            topic.bytesIn().add(produce.batch().sizeInBytes());
        } else if ((fault instanceof CompletionException ? fault.getCause() : fault)
                instanceof RequestException rejected) {
            kind.errors().computeIfAbsent(rejected.code(), _ -> new LongAdder()).increment();
        }
    }

    private Optional<UUID> idOf(String name) {
        return known.find(name).map(TopicDirectory.Topic::id);
    }

    private OfTopic topic(String name) {
        OfTopic counted = topics.get(name);
        return counted != null
                ? counted
                : topics.computeIfAbsent(
                        name, _ -> new OfTopic(idOf(name), new LongAdder(), new LongAdder(), new LongAdder()));
    }

    /** The traffic since startup, by topic. Forgets deleted topics. */
    public Map<String, DescribeUsage.Traffic> traffic() {
        topics.entrySet()
                .removeIf(each ->
                        each.getValue().id().isEmpty() || !each.getValue().id().equals(idOf(each.getKey())));
        Map<String, DescribeUsage.Traffic> all = new HashMap<>();
        topics.forEach((name, topic) -> all.put(
                name,
                new DescribeUsage.Traffic(
                        topic.recordsIn().doubleValue(),
                        topic.bytesIn().doubleValue(),
                        topic.bytesOut().doubleValue())));
        return all;
    }

    void writeTo(Exposition out, Predicate<String> isHiddenTopic) {
        Map<String, OfRequests> kinds = new TreeMap<>();
        requests.forEach((kind, counted) -> kinds.put(kind.getSimpleName(), counted));
        kinds.values().removeIf(counted -> counted.durations().isEmpty());
        out.histogram(
                "gokafka_request_duration_seconds",
                "Request latency, including any wait time the client asked for. A Produce is one batch.");
        kinds.forEach((kind, counted) -> counted.durations().writeTo(out, "request", kind));
        out.counter("gokafka_request_errors_total", "Requests that failed entirely.");
        kinds.forEach((kind, counted) ->
                counted.errors().forEach((code, count) -> out.add(count.sum(), "request", kind, "error", code.name())));
        syncs.writeTo(
                out.histogram("gokafka_log_sync_duration_seconds", "Time until a replica's appends are fsynced."));
        out.gauge("gokafka_connections", "Open client connections.");
        connections.forEach((transport, count) -> out.add(count.sum(), "transport", transport));
        Map<String, DescribeUsage.Traffic> traffic = new TreeMap<>(traffic());
        traffic.keySet().removeIf(isHiddenTopic);
        out.counter("gokafka_topic_records_in_total", "Records produced to this broker.");
        out.addEach(traffic.entrySet(), each -> out.add(each.getValue().recordsIn(), "topic", each.getKey()));
        out.counter("gokafka_topic_in_bytes_total", "Bytes produced to this broker, as stored.");
        out.addEach(traffic.entrySet(), each -> out.add(each.getValue().bytesIn(), "topic", each.getKey()));
        out.counter("gokafka_topic_out_bytes_total", "Bytes fetched from this broker by clients.");
        out.addEach(traffic.entrySet(), each -> out.add(each.getValue().bytesOut(), "topic", each.getKey()));
    }
}
