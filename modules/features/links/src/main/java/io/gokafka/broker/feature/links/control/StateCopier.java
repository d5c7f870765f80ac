package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.security.Acl;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.contract.GroupConfigs;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.AclRules;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.PortableStates;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies a source's groups, queues, ACLs and quotas. Not thread-safe.
 *
 * <p>A source logs every request that it rejects, so periodic rounds repeat a rejected request only once a minute.
 */
final class StateCopier {
    /** The kinds of state that links read from a source. */
    private static final Set<Class<?>> KINDS = Set.of(
            GroupOffsets.class,
            GroupConfigs.class,
            QueuePositions.class,
            RegistryContent.class,
            AclRules.class,
            SourceAccess.Quotas.class);

    private static final Duration SELDOM = Duration.ofMinutes(1);

    private record Remembered(List<Finding> findings, long atNanos) {}

    private final LinkContext parts;
    private Set<Finding> unplaced = Set.of();
    private @Nullable Remembered refusedSettings;
    private @Nullable Remembered missingUsers;
    private @Nullable Remembered hiddenNames;
    private @Nullable LinkScope checkedScope;

    StateCopier(LinkContext parts) {
        this.parts = parts;
    }

    /** Throws {@link IllegalStateException} if a feature has portable state that no link would copy. */
    static void checkKinds(PortableStates states) {
        for (PortableState<?> state : states.all()) {
            if (state.isCopiedByLinks() && !KINDS.contains(state.type())) {
                throw new IllegalStateException("links cannot read state of kind " + state.kind() + " from a source");
            }
        }
    }

    /**
     * The mirror topics whose positions may be imported. Topics that the source has deleted or re-created are omitted. So are leaderless
     * partitions, and stopped ones, where the source's offsets may refer to different records.
     */
    static Map<String, ImportTerms.Mirror> targets(Source source, List<MirrorTopic> mirrors) {
        Map<String, UUID> ids = new HashMap<>();
        source.topics().list().forEach(topic -> ids.put(topic.name(), topic.id()));
        Map<String, ImportTerms.Mirror> targets = new TreeMap<>();
        for (MirrorTopic mirror : mirrors) {
            if (Stream.ofNullable(ids.get(mirror.name())).anyMatch(mirror::isOf)) {
                Map<Integer, Long> ends = mirror.partitions().stream()
                        .filter(status -> status.state() != CopyStatus.State.STOPPED)
                        .collect(Collectors.toMap(CopyStatus::partition, CopyStatus::end));
                targets.put(mirror.name(), new ImportTerms.Mirror(mirror.id(), ends));
            }
        }
        return targets;
    }

    /** A link's mirror topics, for a round that imports no positions. */
    static Map<String, ImportTerms.Mirror> withoutPartitions(List<CopySet> mirrors) {
        return mirrors.stream()
                .collect(Collectors.toMap(CopySet::name, mirror -> new ImportTerms.Mirror(mirror.topic(), Map.of())));
    }

    /** Reports the topics that {@link #targets} omitted, because a promotion must not overlook their groups. */
    static void noteUnlisted(ImportRound round, List<MirrorTopic> mirrors) {
        mirrors.stream()
                .map(MirrorTopic::name)
                .filter(name -> !round.mirrors().containsKey(name))
                .forEach(name -> round.add(Finding.of(
                        Finding.Kind.FAILED,
                        ImportRound.CANNOT_COPY + "group offsets for topics that the source does not list",
                        name)));
    }

    /** Returns whether the positions of all groups were copied. The findings go to the round. */
    boolean copy(ImportRound round, Source source) throws InterruptedException {
        boolean hasGroups = true;
        if (!round.scope().groups().isEmpty() && !round.mirrors().isEmpty()) {
            GroupCopier groups = new GroupCopier(round, source);
            boolean isListed = groups.copyPositions();
            noteUnplaced(round, groups.unplaced(), isListed);
            hasGroups = round.findings().stream().noneMatch(Findings::isMissing);
            if (isListed && round.knows(GroupConfigs.class) && !repeat(refusedSettings, round)) {
                var _ = round.attempt("group settings", () -> {
                    List<Finding> refused = new GroupSettingsCopier(round, source, groups.seen()).copy();
                    refusedSettings = refused.isEmpty() ? null : remember(refused);
                });
            }
        }
        noteHiddenNames(round, source);
        copyAccess(round, source);
        return hasGroups;
    }

    private void noteHiddenNames(ImportRound round, Source source) throws InterruptedException {
        if (!round.scope().equals(checkedScope) || !repeat(hiddenNames, round)) {
            var _ = round.attempt("topics and groups without checking its permissions", () -> {
                List<Finding> hidden = HiddenNames.find(source, round.scope());
                hidden.forEach(round::add);
                hiddenNames = remember(hidden);
                checkedScope = round.scope();
            });
        }
    }

    /** The groups that the source listed, but whose positions have never been copied. */
    List<Finding> unplaced() {
        return List.copyOf(unplaced);
    }

    /** A round replaces what was known about its topics, unless listing the groups failed. */
    private void noteUnplaced(ImportRound round, Set<Finding> found, boolean isListed) {
        if (round.mode() != ImportRound.Mode.COMPARE) {
            Stream<Finding> kept = unplaced.stream()
                    .filter(old -> !isListed
                            || (old.topic().isEmpty()
                                    ? round.mode() != ImportRound.Mode.FOLLOW
                                    : !round.mirrors().containsKey(old.topic())));
            unplaced = Stream.concat(kept, found.stream()).collect(Collectors.toSet());
        }
    }

    private void copyAccess(ImportRound round, Source source) throws InterruptedException {
        if (round.hasLinkMark(Promotions.FAILED_OVER)) {
            round.add(Finding.of(Finding.Kind.NOTE, "ACLs and quotas are not copied after a failover", ""));
            return;
        }
        copyAcls(round, source);
        if (round.scope().copiesQuotas()) {
            var _ = round.attempt(
                    "quotas",
                    () -> round.importPart(
                            SourceAccess.Quotas.class,
                            PortableState.WHOLE,
                            source.access().quotas()));
        }
        if (!repeat(missingUsers, round)) {
            List<Finding> users = missingUsers(parts.cluster(), source).stream()
                    .map(user -> Finding.of(Finding.Kind.NOTE, LeftOut.PASSWORDS, user))
                    .toList();
            users.forEach(round::add);
            missingUsers = remember(users);
        }
    }

    /** Also runs for a round whose topics are unknown, because revoking a permission must not wait for them. */
    static void copyAcls(ImportRound round, Source source) throws InterruptedException {
        if (round.scope().copiesAcls() && !round.hasLinkMark(Promotions.FAILED_OVER)) {
            var _ = round.attempt("ACLs", () -> {
                Optional<AclRules> exported = round.exported(source, AclRules.class, PortableState.WHOLE);
                round.importPart(
                        AclRules.class,
                        PortableState.WHOLE,
                        exported.isPresent() ? exported.get() : listedAcls(round, source.access()));
            });
        }
    }

    /** If the source's brokers disagree, revokes the permissions that any of them no longer grants, and then fails. */
    private static AclRules listedAcls(ImportRound round, SourceAccess access) throws InterruptedException {
        try {
            return new AclRules(access.acls(), false);
        } catch (SourceException.NoAnswer e) {
            Optional<List<Acl>> strictest = access.strictestAcls();
            if (strictest.isPresent()) {
                round.importPart(
                        AclRules.class,
                        PortableState.WHOLE,
                        new AclRules(new SourceAccess.Acls(strictest.get(), List.of()), false, true));
            }
            throw e;
        }
    }

    /** The users who have a password at the source but not here. A source lists its users only to administrators. */
    static List<String> missingUsers(ClusterCaller cluster, Source source) {
        Set<String> here = Set.copyOf(cluster.kernel().security().users().names());
        try {
            return source.access().users().stream()
                    .filter(user -> !here.contains(user))
                    .toList();
        } catch (SourceException e) {
            return List.of();
        }
    }

    private Remembered remember(List<Finding> findings) {
        return new Remembered(findings, parts.nanos().getAsLong());
    }

    /** Lets a periodic round reuse the findings of a recent one instead of asking again. */
    private boolean repeat(@Nullable Remembered last, ImportRound round) {
        if (last == null
                || round.mode() != ImportRound.Mode.FOLLOW
                || parts.nanos().getAsLong() - last.atNanos() > SELDOM.toNanos()) {
            return false;
        }
        last.findings().forEach(round::add);
        return true;
    }
}
