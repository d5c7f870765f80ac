package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.state.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a cluster that comes back from an outage from delivering records that its standby may have delivered or canceled meanwhile.
 *
 * <p>A standby's link confirms every few seconds that it still mirrors a schedule topic. The first confirmation records the standby in the
 * topic's {@code schedule.standbys}, and from then on a broker delivers only while it holds a {@linkplain Confirmations confirmation}. A
 * broker without one asks the others, so a rolling restart does not depend on the standby. After an outage of the whole cluster no broker
 * has one, and a standby that has been promoted sends none.
 *
 * <p>Threading: thread-safe. Only {@link #unconfirmed} does not block.
 */
public final class Standbys {
    private static final System.Logger LOG = System.getLogger(Standbys.class.getName());

    /** How often {@link #maintain} should run. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /** A standby that stays silent for this long while the cluster is running has been removed. It is recorded again if it returns. */
    static final Duration FORGET_AFTER = Duration.ofMinutes(10);

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_PER_TOPIC = 16;
    private static final byte[] NO_DATA = {};

    private final Kernel kernel;
    private final ClusterCaller cluster;
    private final Confirmations confirmations;

    /** {@code nanos} is a monotonic clock. */
    public Standbys(Kernel kernel, LongSupplier nanos) {
        this.kernel = kernel;
        this.cluster = kernel.caller();
        this.confirmations = new Confirmations(nanos);
    }

    /** The cluster ID of a standby that the topic's deliveries are waiting for. */
    Optional<String> unconfirmed(ClusterImage.Topic topic) {
        return recorded(topic).stream()
                .filter(standby -> confirmations.age(standby).isEmpty())
                .map(standby -> standby.substring(0, standby.lastIndexOf('/')))
                .findFirst();
    }

    /** Answers {@link ExportState#STANDBY}. Another broker sends an empty part, and gets the age of each confirmation in seconds. */
    public ExportState.Result respond(ExportState request, RequestContext sender) throws InterruptedException {
        if (request.part().isEmpty()) {
            cluster.caller(sender, ExportState.class).mustBeBroker();
            Map<String, Integer> ages = new TreeMap<>();
            all().forEach(standby ->
                    confirmations.age(standby).ifPresent(age -> ages.put(standby, (int) age.toSeconds())));
            return new ExportState.Result(new ByteWriter().counts(ages).toBytes());
        }
        String[] words = request.part().split(" ", 2);
        cluster.caller(sender, ExportState.class).needs(Right.topic(Operation.READ, words[0]));
        if (words.length < 2 || !words[1].matches("[\\w.-]{1,64}")) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "expected a topic name and the standby's cluster ID");
        }
        ClusterImage image = cluster.image();
        Optional<ClusterImage.Topic> topic = image.topic(words[0])
                .filter(found -> ScheduledRecords.targetOf(found.configs()).isPresent()
                        && !image.copies().isReadOnly(found.id())
                        && image.level().includes(FeatureLevel.REMOVALS));
        if (topic.isPresent()) {
            confirm(topic.get(), words[1] + "/" + topic.get().id());
        }
        return new ExportState.Result(NO_DATA);
    }

    private void confirm(ClusterImage.Topic topic, String standby) throws InterruptedException {
        SortedSet<String> standbys = recorded(topic);
        if (standbys.add(standby)) {
            if (standbys.size() > MAX_PER_TOPIC) {
                throw new RequestException(
                        ErrorCode.INVALID_REQUEST, "a schedule topic can have at most " + MAX_PER_TOPIC + " standbys");
            }
            record(topic, standbys);
        }
        confirmations.confirm(standby, Duration.ZERO);
    }

    /** Fetches missing confirmations from the other brokers, and forgets standbys that are gone. */
    public void maintain() throws InterruptedException {
        if (kernel.metadata().leader().filter(kernel.directory()::isReachable).isEmpty()) {
            return;
        }
        confirmations.noteInTouch();
        Set<String> all = all();
        confirmations.keepOnly(all);
        if (all.stream().anyMatch(standby -> confirmations.age(standby).isEmpty() || isSilent(standby))) {
            ClusterCaller.forEach(
                    cluster.image().brokers().stream()
                            .map(broker -> broker.id())
                            .filter(id -> !id.equals(kernel.self()))
                            .filter(kernel.directory()::isReachable)
                            .toList(),
                    this::learnFrom);
            if (cluster.leads()) {
                forgetSilent();
            }
        }
    }

    private void learnFrom(BrokerId broker) throws InterruptedException {
        try {
            new ByteReader(cluster.ask(broker, new ExportState(ExportState.STANDBY, ""), PEER_TIMEOUT)
                            .data())
                    .counts()
                    .forEach((standby, seconds) -> confirmations.confirm(standby, Duration.ofSeconds(seconds + 1L)));
        } catch (RequestException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot ask broker {0} about standbys: {1}", broker, e.getMessage());
        }
    }

    private void forgetSilent() throws InterruptedException {
        for (ClusterImage.Topic topic : cluster.image().topics().values()) {
            SortedSet<String> standbys = recorded(topic);
            try {
                if (standbys.removeIf(this::isSilent)) {
                    record(topic, standbys);
                }
            } catch (RequestException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "Cannot remove a standby of {0} yet: {1}",
                        topic.name(),
                        e.getMessage());
            }
        }
    }

    private boolean isSilent(String standby) {
        return confirmations
                .age(standby)
                .filter(age -> age.compareTo(FORGET_AFTER) > 0)
                .isPresent();
    }

    private void record(ClusterImage.Topic topic, Set<String> standbys) throws InterruptedException {
        AlterTopicConfig.Change change = new AlterTopicConfig.Change(
                ScheduledRecords.STANDBYS,
                standbys.isEmpty() ? AlterTopicConfig.Operation.DELETE : AlterTopicConfig.Operation.SET,
                Optional.of(String.join(",", standbys)).filter(value -> !value.isEmpty()));
        var _ = cluster.ask(
                kernel.metadata().leader().orElse(kernel.self()),
                new AlterTopicConfig(topic.name(), List.of(change), false, false));
    }

    private Set<String> all() {
        return cluster.image().topics().values().stream()
                .filter(topic -> topic.configs().containsKey(ScheduledRecords.STANDBYS))
                .flatMap(topic -> recorded(topic).stream())
                .collect(Collectors.toSet());
    }

    /** Entries are {@code CLUSTER_ID/TOPIC_ID}, so those that a restore or a tool has copied to another topic do not count. */
    private static SortedSet<String> recorded(ClusterImage.Topic topic) {
        return Stream.of(topic.configs()
                        .getOrDefault(ScheduledRecords.STANDBYS, "")
                        .split(","))
                .filter(entry -> entry.endsWith("/" + topic.id()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
