package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.feature.contract.QueuePositions.Position;
import io.gokafka.broker.feature.contract.Restores;
import io.gokafka.broker.feature.contract.ShareGroups;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportGate;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.StateLayout;
import io.gokafka.common.request.ImportState;
import io.gokafka.common.request.ListShareStates;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports and imports share group positions. An import goes to the group coordinator, which keeps members out meanwhile, and from there to
 * the share coordinator, which rechecks each position.
 */
record QueueState(
        ClusterCaller cluster,
        ShareServices services,
        ShareGroups groups,
        CoordinatorRuntime<ShareCoordinator> coordinators,
        ImportGate gate)
        implements PortableState<QueuePositions> {
    /** The first number in an import's data says which of the two coordinators it is for. */
    private static final int FOR_GROUP = 0;

    private static final int FOR_STATE = 1;

    /** Each import is one batch in the state log. */
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private static final Position DELETED = new Position(-1, List.of());

    @Override
    public String kind() {
        return QueuePositions.KIND;
    }

    @Override
    public Class<QueuePositions> type() {
        return QueuePositions.class;
    }

    @Override
    public byte[] export(String group, RequestContext reader) throws InterruptedException {
        Caller who = cluster.caller(reader, ExportState.class).needs(Right.group(Operation.DESCRIBE, group));
        Map<TopicPartition, Position> positions =
                positions(RecoveredShares.rewound(List.copyOf(stored(group).values()), cluster.kernel()));
        positions.keySet().removeIf(partition -> !who.sees(partition.topic()));
        return write(new ByteWriter(), positions);
    }

    @Override
    public StateLayout layout() {
        return new StateLayout.Positions(ShareCoordinator.TOPIC);
    }

    @Override
    public Map<String, byte[]> exportPartition(int partition) throws InterruptedException {
        Map<String, byte[]> parts = new TreeMap<>();
        List<ShareState> all = RecoveredShares.rewound(
                cluster.committed(coordinators.requirePartition(partition).listAll()), cluster.kernel());
        all.stream()
                .collect(Collectors.groupingBy(state -> state.key().group()))
                .forEach((group, states) -> parts.put(group, write(new ByteWriter(), positions(states))));
        return parts;
    }

    private Map<TopicPartition, Position> positions(List<ShareState> states) {
        Map<TopicPartition, Position> positions = new TreeMap<>();
        byPartition(states).forEach((partition, state) -> positions.put(partition, QueueImport.positionOf(state)));
        return positions;
    }

    private Map<TopicPartition, ShareState> stored(String group) throws InterruptedException {
        return cluster.image().topic(ShareCoordinator.TOPIC).isEmpty()
                ? Map.of()
                : byPartition(services.calls()
                        .askState(group, new ListShareStates(group))
                        .states());
    }

    /** Omits the states of deleted topics. */
    private Map<TopicPartition, ShareState> byPartition(List<ShareState> all) {
        Map<TopicPartition, ShareState> states = new TreeMap<>();
        for (ShareState state : all) {
            cluster.image()
                    .topic(state.key().topicId())
                    .ifPresent(topic -> states.put(
                            new TopicPartition(topic.name(), state.key().partition()), state));
        }
        return states;
    }

    @Override
    public QueuePositions read(String group, Exported exported) throws InterruptedException {
        return new QueuePositions(read(new ByteReader(exported.part(group))));
    }

    @Override
    public ImportReport importFrom(String group, QueuePositions there, ImportTerms terms) throws InterruptedException {
        Map<TopicPartition, ShareState> here = stored(group);
        Map<TopicPartition, Position> wanted = new TreeMap<>();
        boolean isRestore = Restores.areBeingRestored(cluster.image(), terms.topicIds());
        there.positions()
                .forEach((partition, position) -> terms.end(partition)
                        .ifPresent(end -> wanted.put(partition, QueueImport.within(position, end, isRestore))));
        Map<TopicPartition, Position> changes = new TreeMap<>();
        Stream.concat(wanted.keySet().stream(), here.keySet().stream())
                .filter(partition -> terms.end(partition).isPresent()
                        && QueueImport.changes(
                                Optional.ofNullable(wanted.get(partition)),
                                Optional.ofNullable(here.get(partition)),
                                cluster.image()))
                .forEach(partition -> changes.put(partition, wanted.getOrDefault(partition, DELETED)));
        List<Finding> findings = new ArrayList<>(Finding.aboutTopics(
                Finding.Kind.OWN_POSITION,
                "Queues that are further ahead on this cluster than in the source keep their own positions",
                group,
                wanted.keySet().stream()
                        .filter(partition -> !changes.containsKey(partition)
                                && !QueueImport.isImported(Objects.requireNonNull(here.get(partition))))));
        boolean overrides = Restores.isOverClients(cluster.image(), terms.topicIds(changes.keySet()));
        if (!changes.isEmpty() && !overrides && hasMembers(group)) {
            // The workers are waiting for the positions that are missing; see SourcePositions.
            Map<TopicPartition, Position> missing = new TreeMap<>(changes);
            missing.keySet().removeAll(here.keySet());
            changes.keySet().removeAll(missing.keySet());
            if (terms.isDryRun()) {
                findings.addAll(differences(group, missing));
            } else {
                send(group, missing, terms, FOR_STATE);
            }
            findings.addAll(Finding.aboutTopics(
                    Finding.Kind.OWN_POSITION,
                    "Queues with active workers on this cluster keep their own positions",
                    group,
                    changes.keySet().stream()));
        } else if (terms.isDryRun()) {
            findings.addAll(differences(group, changes));
        } else if (!changes.isEmpty()) {
            send(group, changes, terms, FOR_GROUP);
            if (there.positions().isEmpty() && changes.keySet().equals(here.keySet())) {
                var _ = cluster.askCoordinator(group, new DeleteGroup(group));
            }
        }
        long weight = wanted.entrySet().stream()
                .filter(each -> !here.containsKey(each.getKey()))
                .mapToLong(each -> ShareStates.weightOfNew(group)
                        + each.getValue().unfinished().size())
                .sum();
        return new ImportReport(wanted.size(), findings, weight * ShareStates.BYTES_PER_WEIGHT);
    }

    @Override
    public void checkRoom(long heapBytes) {
        services.stored().checkRoomForImport(heapBytes);
    }

    private boolean hasMembers(String group) throws InterruptedException {
        return cluster.image().topic(ShareCoordinator.TOPIC).isPresent()
                && services.calls().groupExists(group)
                && !cluster.askCoordinator(group, new DescribeGroup(group))
                        .members()
                        .isEmpty();
    }

    private static List<Finding> differences(String group, Map<TopicPartition, Position> changes) {
        return Finding.aboutTopics(Finding.Kind.DIFFERS, "Queue positions differ", group, changes.keySet().stream());
    }

    /**
     * {@code route} is {@link #FOR_GROUP} to change the positions only while the group has no members, and otherwise {@link #FOR_STATE}.
     */
    private void send(String group, Map<TopicPartition, Position> changes, ImportTerms terms, int route)
            throws InterruptedException {
        List<Map<TopicPartition, Position>> pieces = new ArrayList<>();
        long room = 0;
        for (Map.Entry<TopicPartition, Position> change : changes.entrySet()) {
            if (room <= 0) {
                pieces.add(new TreeMap<>());
                room = MAX_BATCH_BYTES;
            }
            pieces.getLast().put(change.getKey(), change.getValue());
            room -= 100
                    + 3L * group.length()
                    + 30L * change.getValue().unfinished().size();
        }
        for (Map<TopicPartition, Position> piece : pieces) {
            byte[] data = write(new ByteWriter().number(route), piece);
            ImportState request =
                    new ImportState(kind(), group, data, terms.topicIds(piece.keySet()), terms.term(), terms.round());
            var _ = route == FOR_GROUP
                    ? cluster.askCoordinator(group, request)
                    : services.calls().askState(group, request);
        }
    }

    @Override
    public void store(ImportState request, RequestContext sender) throws InterruptedException {
        String group = request.part();
        ShareOffsets.checkName(group);
        ByteReader in = new ByteReader(request.data());
        boolean isForGroup = in.integer() == FOR_GROUP;
        Map<TopicPartition, Position> positions = read(in);
        Runnable admit = () -> gate.admit(positions.keySet(), request.topicIds(), request.term(), request.round());
        if (isForGroup) {
            admit.run(); // before the group is created
            byte[] data = write(new ByteWriter().number(FOR_STATE), positions);
            ImportState onward =
                    new ImportState(kind(), group, data, request.topicIds(), request.term(), request.round());
            try {
                var _ = cluster.committed(groups.whileEmpty(
                        group,
                        true,
                        () -> services.inBackground(() -> services.calls().askState(group, onward))));
            } catch (RequestException e) {
                if (e.code() != ErrorCode.GROUP_NOT_EMPTY
                        || !Restores.isOverClients(cluster.image(), request.topicIds())) {
                    throw e;
                }
                var _ = services.calls()
                        .askState(group, onward); // no worker can have fetched from a topic that is being restored
            }
            return;
        }
        Map<ShareState.Key, Optional<Position>> wanted = new LinkedHashMap<>();
        positions.forEach((partition, position) -> wanted.put(
                ShareServices.key(group, services.topic(partition.topic()), partition.partition()),
                Optional.of(position).filter(_ -> !position.equals(DELETED))));
        var _ = cluster.committed(coordinators.require(group).importPositions(wanted, admit));
    }

    private static byte[] write(ByteWriter out, Map<TopicPartition, Position> positions) {
        out.partitions(new TreeSet<>(positions.keySet()));
        new TreeMap<>(positions).values().forEach(each -> ShareCodec.write(out.number(each.end()), each.unfinished()));
        return out.toBytes();
    }

    /** Replay must be able to apply every position. */
    private static Map<TopicPartition, Position> read(ByteReader in) {
        Map<TopicPartition, Position> positions = new TreeMap<>();
        for (TopicPartition partition : in.partitions()) {
            Position position = new Position(in.number(), ShareCodec.ranges(in));
            long next = 0;
            for (ShareState.Range range : position.unfinished()) {
                if (!ShareStateHandlers.isValid(range)
                        || range.firstOffset() < next
                        || range.lastOffset() >= position.end()) {
                    throw new RequestException(ErrorCode.INVALID_REQUEST, "malformed position for " + partition);
                }
                next = range.lastOffset() + 1;
            }
            positions.put(partition, position);
        }
        return positions;
    }
}
