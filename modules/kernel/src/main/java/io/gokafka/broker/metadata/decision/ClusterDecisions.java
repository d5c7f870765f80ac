package io.gokafka.broker.metadata.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.LeaderChanged;
import io.gokafka.broker.metadata.ClusterRecord.ProducerIdsTaken;
import io.gokafka.broker.metadata.ClusterRecordCodec;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.common.topic.Racks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides membership, leader reports and producer id allocation. Each decision maps the current state and a request to the records to
 * append.
 */
public final class ClusterDecisions {
    /** The size of a broker's block of producer ids. Blocks let most producers start without a metadata write. */
    public static final int PRODUCER_IDS = 1_000;

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:%-]{1,255}");
    private static final int MAX_ENDPOINTS = 32;
    private static final int MAX_ENDPOINT_NAME = 64;

    private ClusterDecisions() {}

    /**
     * Registers all founding brokers in one batch, unless the cluster already has members.
     *
     * @param level the feature level that all founders support; at least {@link FeatureLevel#BASE}, because the level could not be
     *     raised while a founder's disk is lost
     */
    public static Decision<Boolean> found(
            ClusterState state, List<DescribeFounding.Founder> founders, FeatureLevel level) {
        if (!state.view().brokers().isEmpty()) {
            return Decision.unchanged(false);
        }
        List<ClusterRecord> changes = new ArrayList<>();
        for (DescribeFounding.Founder founder : founders) {
            checkEndpoints(founder.endpoints());
            int number = state.nextNumber() + changes.size();
            changes.add(new BrokerRegistered(founder.id(), number, founder.directory(), founder.endpoints(), false));
        }
        // The level goes first: features recognize a new cluster by that order.
        changes.addFirst(new ClusterRecord.LevelRaised(level));
        return decision(changes, true);
    }

    /** Registers a new broker, or updates a member's addresses and rack. */
    public static Decision<Boolean> join(ClusterState state, JoinCluster request) {
        LevelDecisions.checkJoin(state, request);
        checkEndpoints(request.endpoints());
        ClusterImage image = state.view();
        ReplacementDecisions.refuseFenced(image, request);
        Optional<BrokerRegistered> present = image.broker(request.id());
        List<ClusterRecord> fork = request.clusterId()
                .map(id -> ForkedMetadata.changes(image, id, request.directory(), request.endpoints()))
                .orElse(List.of());
        if (!fork.isEmpty()) {
            // These only replace values that the log already has, so they need no level, and a fork of old data can
            // register.
            return new Decision<>(
                    fork.stream()
                            .map(ClusterRecordCodec::encode)
                            .map(record -> new StateRecord(record.key(), record.value(), FeatureLevel.NONE))
                            .toList(),
                    true);
        }
        if (present.isPresent() && !present.get().directory().equals(request.directory())) {
            throw new RequestException(
                    ErrorCode.BROKER_ID_TAKEN,
                    "broker ID '" + request.id() + "' is already registered with a different data directory."
                            + " Use a different ID, or remove the old broker first: gokafka brokers remove "
                            + request.id());
        }
        if (present.isEmpty()) { // members may have swapped addresses, and each will report its new one
            refuseTakenAddress(image, request);
        }
        List<ClusterRecord> changes = new ArrayList<>(rackChange(image, request));
        if (present.isPresent() && present.get().endpoints().equals(request.endpoints())) {
            return decision(changes, true);
        }
        if (present.isEmpty()
                && request.clusterId().isPresent()
                && !image.brokers().isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_BROKER,
                    "broker '" + request.id()
                            + "' was removed from this cluster: to add it back, start it with an empty"
                            + " data directory and --join-addr");
        }
        boolean draining = present.map(BrokerRegistered::draining).orElse(false);
        int number = present.map(BrokerRegistered::number).orElseGet(state::nextNumber);
        changes.addFirst(
                new BrokerRegistered(request.id(), number, request.directory(), request.endpoints(), draining));
        changes.addAll(0, LevelDecisions.ofNewCluster(state, request));
        return decision(changes, true);
    }

    static List<ClusterRecord> rackChange(ClusterImage image, JoinCluster request) {
        if (!request.rack().map(Racks::isName).orElse(true)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "a rack name must be 1 to 128 characters long, with no control characters");
        }
        return image.lacksRack(request.id(), request.rack())
                ? List.of(new ClusterRecord.RackSet(request.id(), request.rack()))
                : List.of();
    }

    private static void refuseTakenAddress(ClusterImage image, JoinCluster request) {
        image.brokers().stream()
                .filter(b -> sameRaftAddress(b, request))
                .findFirst()
                .ifPresent(b -> {
                    throw new RequestException(
                            ErrorCode.INVALID_REQUEST,
                            "raft address " + request.endpoints().get(BrokerInfo.RAFT) + " is already used by broker '"
                                    + b.id() + "': each broker needs its own address");
                });
    }

    /** Validates and bounds the endpoints, because every member stores them and connects to them. */
    static void checkEndpoints(Map<String, HostPort> endpoints) {
        if (!endpoints.containsKey(BrokerInfo.RAFT)) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "a broker needs a raft address to join a cluster");
        }
        endpoints.forEach((name, address) -> {
            boolean wellFormed = HOST.matcher(address.host()).matches() && name.length() <= MAX_ENDPOINT_NAME;
            if (!wellFormed || endpoints.size() > MAX_ENDPOINTS) {
                throw new RequestException(
                        ErrorCode.INVALID_REQUEST,
                        "a broker cannot join with a malformed address or more than " + MAX_ENDPOINTS + " addresses");
            }
        });
    }

    private static boolean sameRaftAddress(BrokerRegistered broker, JoinCluster request) {
        HostPort theirs = broker.endpoints().get(BrokerInfo.RAFT);
        return theirs != null && theirs.equals(request.endpoints().get(BrokerInfo.RAFT));
    }

    /** The brokers that may be given replicas: members that are reachable and not about to leave. */
    public static List<BrokerId> candidates(ClusterImage image, Set<BrokerId> reachable) {
        return image.brokers().stream()
                .filter(b -> !b.draining())
                .map(BrokerRegistered::id)
                .filter(reachable::contains)
                .toList();
    }

    /** Records the reported partition leaders. A report is ignored unless its term is higher than the recorded one. */
    public static Decision<ReportLeaders.Result> reportLeaders(ClusterState state, ReportLeaders request) {
        ClusterImage image = state.view();
        Map<UUID, Integer> partitions = image.topics().values().stream()
                .collect(Collectors.toMap(ClusterImage.Topic::id, ClusterImage.Topic::partitionCount));
        List<ClusterRecord> changes = new ArrayList<>();
        for (ReportLeaders.Led led : request.leads()) {
            if (led.partition() < 0 || led.partition() >= partitions.getOrDefault(led.topicId(), 0)) {
                continue; // deleted meanwhile
            }
            ClusterImage.Leader known = image.leaders().get(new PartitionKey(led.topicId(), led.partition()));
            if (known == null || known.term() < led.term()) {
                changes.add(new LeaderChanged(led.topicId(), led.partition(), request.broker(), led.term()));
            }
        }
        return decision(changes, new ReportLeaders.Result());
    }

    /** Allocates a block of {@link #PRODUCER_IDS} producer ids. The response holds the first of them. */
    public static Decision<InitProducer.Result> takeProducerIds(ClusterState state) {
        long first = ProducerIdRanges.next(state.view());
        return decision(
                List.of(new ProducerIdsTaken(first + PRODUCER_IDS)),
                new InitProducer.Result(first, (short) 0, PRODUCER_IDS));
    }

    /** Encodes the records and pairs them with the response to return once they commit. */
    public static <T> Decision<T> decision(List<ClusterRecord> records, T answer) {
        return new Decision<>(records.stream().map(ClusterRecordCodec::encode).toList(), answer);
    }
}
