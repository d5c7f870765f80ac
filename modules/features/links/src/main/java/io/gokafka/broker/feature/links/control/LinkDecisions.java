package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.DeleteLink;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.SourceContact;
import io.gokafka.broker.feature.links.metadata.LinkRecord;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.OwnerDeleted;
import io.gokafka.broker.metadata.ClusterRecord.TopicDeleted;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.metadata.TopicPlan;
import io.gokafka.broker.metadata.decision.DelayRules;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.text.Wildcards;
import io.gokafka.broker.topic.TopicConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides the metadata changes for link requests. Pure. Rejections are {@link RequestException}s. */
final class LinkDecisions {
    /** Each link has connections and buffers on every broker. */
    private static final int MAX_LINKS = 32;

    private static final int MAX_ADDRESSES = 100;
    private static final int MAX_HOST_LENGTH = 255;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private LinkDecisions() {}

    static LinkSet known(ClusterImage image, String name) {
        Set<String> all = LinksImage.of(image).links().keySet();
        return LinksImage.of(image)
                .link(name)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_LINK,
                        "link '" + Printable.text(name) + "' does not exist; "
                                + (all.isEmpty()
                                        ? "the cluster has no links"
                                        : "existing links: " + LinkErrors.some(all))));
    }

    /** The checks on a new link that do not need its source. */
    static void checkNew(ClusterImage image, String name) {
        if (!NAME.matcher(name).matches()) {
            throw LinkErrors.invalid(
                    "'" + Printable.text(name)
                            + "' is not a valid link name: use 1 to 64 characters from A-Z a-z 0-9 . _ -, starting with a letter or digit");
        }
        if (LinksImage.of(image).link(name).isPresent()) {
            throw new RequestException(
                    ErrorCode.LINK_EXISTS,
                    "link '" + name + "' already exists; use 'gokafka links alter' to change it");
        }
        if (LinksImage.of(image).links().size() >= MAX_LINKS) {
            throw LinkErrors.invalid(
                    "a cluster can have at most " + MAX_LINKS + " links: delete one that you no longer need");
        }
    }

    static void check(LinkScope scope) {
        if (scope.topics().isEmpty()) {
            throw LinkErrors.invalid("a link requires at least one topic pattern; use * for all topics");
        }
        NamePatterns.checkTopics(scope.topics());
        NamePatterns.checkTopics(scope.excludedTopics());
        NamePatterns.check(scope.groups());
        if (scope.replicationFactor() < 0) {
            throw new RequestException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replication factor must be at least 1, not " + scope.replicationFactor());
        }
    }

    static void check(SourceContact source) {
        if (source.addresses().isEmpty() || source.addresses().size() > MAX_ADDRESSES) {
            throw LinkErrors.invalid("specify 1 to " + MAX_ADDRESSES + " source brokers, such as kafka1:9092");
        }
        if (source.addresses().stream().anyMatch(address -> address.host().length() > MAX_HOST_LENGTH)) {
            throw LinkErrors.invalid("a hostname must be at most " + MAX_HOST_LENGTH + " characters");
        }
    }

    static void checkRate(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw LinkErrors.invalid(
                    "the rate must be at least 1 byte per second, or 0 for unlimited, not " + bytesPerSecond);
        }
    }

    static List<ClusterRecord> create(ClusterImage image, LinkSet link) {
        checkNew(image, link.name());
        return List.of(
                link,
                new LinkRecord.MarksChanged(
                        link.id(),
                        SchemaCopier.MARKS,
                        List.of(SchemaCopier.GUARDED, PlacedGroups.FROM_START),
                        List.of()));
    }

    /** {@code source} is the request's source, after its settings have been stored. */
    static List<ClusterRecord> alter(ClusterImage image, AlterLink request, Optional<LinkSource> source) {
        LinkSet old = known(image, request.name());
        source.ifPresent(next -> checkSameCluster(old, next.clusterId()));
        return List.of(new LinkSet(
                old.id(),
                old.name(),
                source.orElse(old.source()),
                request.scope().orElse(old.scope()),
                old.isPaused(),
                request.bytesPerSecond().orElse(old.bytesPerSecond())));
    }

    static void checkSameCluster(LinkSet link, String clusterId) {
        if (!link.source().clusterId().equals(clusterId)) {
            throw new RequestException(
                    ErrorCode.SOURCE_FAILED,
                    "link '" + link.name() + "' copies from cluster "
                            + Printable.text(link.source().clusterId()) + ", but the address points to cluster "
                            + Printable.text(clusterId) + ": correct the link's address, or create another link");
        }
    }

    static List<ClusterRecord> pause(ClusterImage image, String name, boolean isPaused) {
        LinkSet old = known(image, name);
        return old.isPaused() == isPaused
                ? List.of()
                : List.of(new LinkSet(old.id(), old.name(), old.source(), old.scope(), isPaused, old.bytesPerSecond()));
    }

    /** {@code gaps} holds the end offset of each gap to accept, by topic ID and partition. */
    static List<ClusterRecord> resume(ClusterImage image, ResumeLink request, Map<UUID, Map<Integer, Long>> gaps) {
        List<ClusterRecord> changes = new ArrayList<>(pause(image, request.name(), false));
        for (CopySet mirror : matching(image, request.name(), request.topics())) {
            if (mirror.state().isCopying()) {
                Map<Integer, Long> accepted = new HashMap<>(mirror.acceptedGaps());
                gaps.getOrDefault(mirror.topic(), Map.of()).forEach((p, end) -> accepted.merge(p, end, Math::max));
                changes.add(new CopySet(
                        mirror.topic(),
                        mirror.name(),
                        mirror.owner(),
                        mirror.sourceTopic(),
                        mirror.state(),
                        mirror.resumes() + 1,
                        accepted,
                        mirror.outcome()));
            }
        }
        return changes;
    }

    /** {@code id} identifies the promotion, if the request starts one. */
    static List<ClusterRecord> promote(ClusterImage image, PromoteTopics request, UUID id) {
        List<CopySet> mirrors = promoted(image, request);
        if (request.mode() != PromoteTopics.Mode.CANCEL) {
            ScheduleMirrors.checkPromotedTogether(
                    image, known(image, request.link()).id(), mirrors);
        }
        boolean isPaused = known(image, request.link()).isPaused();
        List<ClusterRecord> changes = new ArrayList<>();
        for (CopySet mirror : mirrors) {
            CopyState next = next(mirror, request.mode());
            if (next == CopyState.CATCHING_UP && isPaused) {
                throw LinkErrors.invalid("link '" + request.link() + "' is paused, so its topics cannot catch up:"
                        + " resume the link, or force the promotion");
            }
            if (next == CopyState.CATCHING_UP) {
                changes.add(mirror.withState(next, id.toString()));
            } else if (next != mirror.state()) {
                changes.add(mirror.withState(next, ""));
            }
        }
        return changes;
    }

    /** The topics that a request refers to. A promotion is always canceled as a whole. */
    static List<CopySet> promoted(ClusterImage image, PromoteTopics request) {
        if (request.topics().isEmpty()) {
            throw LinkErrors.invalid("specify the topics to promote, or * for all");
        }
        Set<CopySet> named = Set.copyOf(matching(image, request.link(), request.topics()));
        Set<String> cancelled = named.stream()
                .filter(mirror ->
                        request.mode() == PromoteTopics.Mode.CANCEL && mirror.state() == CopyState.CATCHING_UP)
                .map(CopySet::outcome)
                .collect(Collectors.toSet());
        return matching(image, request.link(), List.of()).stream()
                .filter(mirror -> named.contains(mirror)
                        || (mirror.state() == CopyState.CATCHING_UP && cancelled.contains(mirror.outcome())))
                .toList();
    }

    /** Rejects a promotion that would have to leave a matching topic behind. */
    static void checkPromotable(ClusterImage image, PromoteTopics request, TopicFollower.Followed topics) {
        Wildcards named = new Wildcards(request.topics());
        Map<String, CopyState> states = matching(image, request.link(), List.of()).stream()
                .collect(Collectors.toMap(CopySet::name, CopySet::state));
        topics.problems().forEach((name, why) -> {
            CopyState state = states.get(name);
            boolean cannot = topics.gone().contains(name) ? state != null && state.isCopying() : state == null;
            if (cannot && named.test(name)) {
                throw LinkErrors.invalid("no topics were promoted because topic '" + Printable.text(name)
                        + "' cannot be promoted: " + why);
            }
        });
    }

    private static CopyState next(CopySet mirror, PromoteTopics.Mode mode) {
        CopyState now = mirror.state();
        return switch (mode) {
            case WHEN_CAUGHT_UP -> now == CopyState.COPYING ? CopyState.CATCHING_UP : now;
            case FORCE -> now.isCopying() ? CopyState.FORCING : now;
            case CANCEL -> now.isCopying() ? CopyState.COPYING : now;
        };
    }

    /**
     * A link's existing topics that match, or all of them if there are no patterns. Every pattern must match something, so that typos are
     * caught.
     */
    static List<CopySet> matching(ClusterImage image, String link, List<String> patterns) {
        NamePatterns.checkTopics(patterns);
        List<CopySet> all = image.copies().ownedBy(known(image, link).id()).stream()
                .filter(mirror -> image.topic(mirror.topic()).isPresent())
                .toList();
        for (String pattern : patterns) {
            if (all.stream().map(CopySet::name).noneMatch(new Wildcards(List.of(pattern)))) {
                throw LinkErrors.invalid("link '" + link + "' has no topics matching '" + pattern
                        + "'; run 'gokafka links status " + link + "' to list its topics");
            }
        }
        Wildcards named = new Wildcards(patterns);
        return all.stream()
                .filter(mirror -> patterns.isEmpty() || named.test(mirror.name()))
                .toList();
    }

    static List<ClusterRecord> delete(ClusterImage image, DeleteLink request) {
        LinkSet link = known(image, request.name());
        List<CopySet> mirrors = image.copies().ownedBy(link.id()).stream()
                .filter(mirror -> mirror.state() != CopyState.PROMOTED)
                .toList();
        if (mirrors.stream().anyMatch(mirror -> mirror.state() == CopyState.SEALING)) {
            throw LinkErrors.invalid("link '" + link.name()
                    + "' is completing a promotion: wait for it to finish; 'gokafka links status " + link.name()
                    + "' shows the progress");
        }
        if (!mirrors.isEmpty() && !request.deleteCopies()) {
            throw LinkErrors.invalid(
                    "link '" + link.name() + "' still has " + LinkErrors.plural(mirrors.size(), "read-only topic")
                            + ": keep them with 'gokafka links promote', or add --delete-copies to delete them too");
        }
        mirrors.forEach(
                mirror -> image.topic(mirror.topic()).ifPresent(topic -> DeletionGuards.checkTopic(image, topic)));
        List<ClusterRecord> changes = new ArrayList<>();
        mirrors.forEach(mirror -> changes.add(new TopicDeleted(mirror.topic())));
        changes.add(new OwnerDeleted(link.id()));
        return changes;
    }

    /**
     * One step of a promotion. It is dropped if an operator has changed the topic since the step was decided.
     *
     * @param seen the topic when the step was decided
     * @param partitions the partition count at that time
     * @param outcome replaces the topic's outcome
     */
    record Step(CopySet seen, int partitions, CopyState next, String outcome) {}

    /** The steps that take one promotion out of {@link CopyState#CATCHING_UP} come in a single list, and are applied atomically. */
    static List<ClusterRecord> advance(ClusterImage image, List<Step> steps) {
        List<Step> valid = steps.stream()
                .filter(step -> image.copies().find(step.seen().topic()).equals(Optional.of(step.seen())))
                .filter(step -> image.topic(step.seen().topic())
                        .filter(topic -> topic.partitionCount() == step.partitions())
                        .isPresent())
                .toList();
        if (valid.size() < steps.size() && steps.getFirst().seen().state() == CopyState.CATCHING_UP) {
            return List.of();
        }
        return valid.stream()
                .<ClusterRecord>map(step -> step.seen().withState(step.next(), step.outcome()))
                .toList();
    }

    /** Applies the source's settings to a mirror topic, leaving alone those that links do not follow. */
    static List<ClusterRecord> configure(
            ClusterImage image, UUID id, CopiedSettings source, TopicConfig.Retention usual, long now) {
        Optional<ClusterImage.Topic> topic = image.topic(id);
        if (topic.isEmpty()
                || image.copies()
                        .find(id)
                        .filter(mirror -> mirror.state().isCopying())
                        .isEmpty()) {
            return List.of();
        }
        Map<String, String> configs = new TreeMap<>(topic.get().configs());
        source.applyTo(configs);
        if (configs.equals(topic.get().configs())) {
            return List.of();
        }
        TopicConfig.check(configs);
        TopicPlan.check(image, List.of(TopicPlan.Topic.of(topic.get()).with(configs)), usual);
        return DelayRules.configure(topic.get(), configs, now);
    }
}
