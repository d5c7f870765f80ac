package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.transfer.AclRules;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.Marks;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.broker.transfer.StateLayout;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Adds a point's state to the cluster. Nothing that the cluster has is deleted, and only a quota is replaced.
 *
 * <p>For one thread and one use, on the metadata's leader. Errors: {@link RequestException}; {@code INVALID_REQUEST} when an operator has to act.
 */
final class StateImport {
    private static final int GROUPS_AT_ONCE = 32;

    private final ClusterCaller cluster;
    private final PortableStates states;
    private final RestorePlan plan;
    private final String importer;
    private final Set<String> notes = Collections.synchronizedSet(new TreeSet<>());

    StateImport(ClusterCaller cluster, PortableStates states, RestorePlan plan) {
        this.cluster = cluster;
        this.states = states;
        this.plan = plan;
        this.importer = "restore of backup " + plan.request().backup();
    }

    /** Changes nothing, and throws what {@link #run} would throw. */
    void check() throws InterruptedException {
        importAll(terms(plan.topics().stream().collect(Collectors.toMap(Point.Topic::id, Point.Topic::id)), 0, true));
    }

    /**
     * Returns what is left out.
     *
     * @param created the ids of all topics here, by their ids in the backup
     * @param round rises with each call
     */
    List<String> run(Map<UUID, UUID> created, long round) throws InterruptedException {
        if (plan.isWhole()) {
            new AccountImport(cluster, plan.point(), importer).run().forEach(notes::add);
        }
        importAll(terms(created, round, false));
        return List.copyOf(notes);
    }

    private ImportTerms terms(Map<UUID, UUID> ids, long round, boolean isDryRun) {
        Map<String, ImportTerms.Copy> copies = new TreeMap<>();
        for (Point.Topic topic : plan.topics()) {
            Map<Integer, Long> ends = new HashMap<>();
            topic.logs().forEach(log -> ends.put(ends.size(), log.end()));
            copies.put(plan.nameOf(topic), new ImportTerms.Copy(Objects.requireNonNull(ids.get(topic.id())), ends));
        }
        return new ImportTerms(
                importer, copies, _ -> true, Set.of(), Marks.NONE, false, cluster.term(), round, isDryRun);
    }

    private void importAll(ImportTerms terms) throws InterruptedException {
        Set<String> readers = ConcurrentHashMap.newKeySet();
        for (PortableState<?> state : states.all()) {
            if (state.layout() instanceof StateLayout.Whole && !partsOf(state).isEmpty()) {
                importWhole(state, terms);
            } else if (state.layout() instanceof StateLayout.Positions && plan.hasGroups()) {
                Parallel.forEach(partsOf(state).keySet(), GROUPS_AT_ONCE, group -> {
                    if (importPart(state, group, terms) > 0) {
                        readers.add(group);
                    }
                });
            }
        }
        for (PortableState<?> state : states.all()) {
            if (state.layout() instanceof StateLayout.OfGroups && plan.hasGroups()) {
                List<String> groups = partsOf(state).keySet().stream()
                        .filter(group -> plan.isWhole() || (!isOwnBackup() && readers.contains(group)))
                        .toList();
                Parallel.forEach(groups, GROUPS_AT_ONCE, group -> {
                    var _ = importPart(state, group, terms);
                });
            }
        }
    }

    private <S> void importWhole(PortableState<S> state, ImportTerms terms) throws InterruptedException {
        S stored = read(state, PortableState.WHOLE);
        Optional<?> wanted = switch (stored) {
            case RegistryContent schemas -> wantedSchemas(schemas);
            case AclRules rules
            when plan.isWhole() && !AccountImport.hasSecurity(cluster) -> {
                if (!rules.all().acls().isEmpty()) {
                    notes.add("The ACLs are left out, because this cluster runs with security=off.");
                }
                yield Optional.empty();
            }
            default -> Optional.of(stored).filter(_ -> plan.isWhole());
        };
        if (wanted.isPresent()) {
            state.importFrom(PortableState.WHOLE, state.type().cast(wanted.get()), terms)
                    .findings()
                    .forEach(finding -> judge(state, finding));
        }
    }

    /** Single topics of another cluster need all its schemas, or their records' ids would mean other schemas here. */
    private Optional<RegistryContent> wantedSchemas(RegistryContent stored) throws InterruptedException {
        if (plan.request().skipsSchemas() || stored.lastId() == 0) {
            return Optional.empty();
        }
        if (plan.isWhole() || !isOwnBackup()) {
            return Optional.of(stored);
        }
        PortableState<RegistryContent> registry =
                states.find(RegistryContent.class).orElseThrow();
        RegistryContent here = registry.read(PortableState.WHOLE, name -> registry.export(name, PortableState.BROKER));
        DeletedSchemas deleted = DeletedSchemas.of(stored, here, plan.request().topics());
        if (deleted.ofOtherSubjects() > 0) {
            notes.add("Deleted schemas stay deleted unless their subject begins with a restored topic's name: "
                    + deleted.ofOtherSubjects() + " versions.");
        }
        return deleted.ofTopics();
    }

    private boolean isOwnBackup() {
        return plan.point().clusterId().equals(cluster.kernel().directory().publicClusterId());
    }

    private Map<String, byte[]> partsOf(PortableState<?> state) {
        return plan.point().states().getOrDefault(state.kind(), Map.of());
    }

    private <S> S read(PortableState<S> state, String part) throws InterruptedException {
        return state.read(part, name -> Objects.requireNonNull(partsOf(state).get(name)));
    }

    /** Returns how many entries of the part belong to the restore. */
    private <S> int importPart(PortableState<S> state, String part, ImportTerms terms) throws InterruptedException {
        ImportReport report = state.importFrom(part, read(state, part), terms);
        report.findings().forEach(finding -> judge(state, finding));
        return report.entries();
    }

    /** A group that kept a position of its own would skip or repeat records of the restored topics. */
    private void judge(PortableState<?> state, Finding finding) {
        String item = Printable.text(finding.item());
        switch (finding.kind()) {
            case NOTE, DIFFERS -> {}
            case MISSING -> notes.add("Left out of the " + state.kind() + ": " + item + ".");
            case FAILED -> throw new RequestException(ErrorCode.UNAVAILABLE, finding.text() + ": " + item);
            case OWN_POSITION ->
                throw RestoreDecisions.invalid(
                        "group '" + item + "' is in use here, so its position in topic '" + finding.topic()
                                + "' cannot be restored: stop the group's members and delete that position, or restore with --no-groups");
            case OBSTACLE ->
                throw RestoreDecisions.invalid("the backup's " + state.kind() + " clash with this cluster's: " + item
                        + ". Restore into a new cluster, or with --no-schemas");
        }
    }
}
