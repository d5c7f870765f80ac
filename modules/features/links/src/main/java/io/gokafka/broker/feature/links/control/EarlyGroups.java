package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.broker.feature.contract.SourcePositions;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.text.Wildcards;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Asks a link's source whether a group that has no position in a mirror partition has one there. The link's regular rounds cannot tell,
 * because the group may have committed since the last one.
 *
 * <p>Threading: thread-safe; nothing blocks. Clients retry while they wait, so they share one lookup per group and its recent result.
 */
final class EarlyGroups implements SourcePositions.Check {
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    /** Outlasts the retry backoff of clients, so that they get the result of a slow lookup. */
    private static final Duration REUSE = Duration.ofSeconds(3);

    /** How long a failed lookup is shown to operators. */
    private static final Duration KEEP = Duration.ofSeconds(30);

    private static final int MAX_LOOKUPS = 1_000;
    private static final int AT_ONCE = 4;

    private record Key(UUID link, boolean isQueue, String group) {}

    /** {@code problem} says why the source could not tell, and is empty otherwise. */
    private record Found(Set<TopicPartition> partitions, String problem, long atNanos) {}

    private final LinkContext parts;
    private final Semaphore connections = new Semaphore(AT_ONCE, true);
    private final Map<Key, CompletableFuture<Found>> lookups = new HashMap<>();
    private final Map<Key, Found> failed = new HashMap<>();

    EarlyGroups(LinkContext parts) {
        this.parts = parts;
    }

    @Override
    public CompletableFuture<Void> confirmNone(
            ClusterImage image, GroupType type, String group, Collection<TopicPartition> partitions) {
        // Below this level, brokers copy no positions to a group with members, so the wait would never end.
        if (LinksImage.of(image).links().isEmpty() || !image.level().includes(FeatureLevel.REMOVALS)) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.allOf(partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(topic -> copyingLink(image, topic).stream())
                .distinct()
                .filter(link -> new Wildcards(link.scope().groups()).test(group))
                .map(link -> confirmNone(
                        link,
                        new Key(link.id(), type == GroupType.SHARE, group),
                        partitions.stream()
                                .filter(each -> copyingLink(image, each.topic()).equals(Optional.of(link)))
                                .toList()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static Optional<LinkSet> copyingLink(ClusterImage image, String name) {
        return image.topic(name)
                .flatMap(topic -> image.copies().find(topic.id()))
                .filter(mirror -> mirror.state().isCopying())
                .flatMap(mirror -> LinksImage.of(image).link(mirror.owner()));
    }

    private CompletableFuture<Void> confirmNone(LinkSet link, Key key, List<TopicPartition> partitions) {
        return lookup(link, key)
                .copy()
                .completeOnTimeout(
                        found(Set.of(), "the source has not responded yet"), MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(found -> {
                    if (!found.problem().isEmpty() || !Collections.disjoint(found.partitions(), partitions)) {
                        throw new RequestException(
                                ErrorCode.OVERLOADED,
                                "group '" + Printable.text(key.group()) + "' is waiting for link '" + link.name()
                                        + "' to copy its offsets"
                                        + (found.problem().isEmpty() ? "" : ": " + found.problem()));
                    }
                });
    }

    private synchronized CompletableFuture<Found> lookup(LinkSet link, Key key) {
        lookups.values().removeIf(each -> each.isDone() && isOlder(each.resultNow(), REUSE));
        if (lookups.size() >= MAX_LOOKUPS && !lookups.containsKey(key)) {
            return CompletableFuture.completedFuture(found(Set.of(), "too many groups are starting at once"));
        }
        return lookups.computeIfAbsent(
                key, _ -> CompletableFuture.supplyAsync(() -> note(key, ask(link, key)), Thread::startVirtualThread));
    }

    private Found ask(LinkSet link, Key key) {
        connections.acquireUninterruptibly();
        try (Source source = parts.sources().apply(link.source())) {
            LinkDecisions.checkSameCluster(link, source.topics().clusterId());
            return found(positions(source.groups(), key), "");
        } catch (RuntimeException e) {
            return found(Set.of(), LinkErrors.text(e));
        } finally {
            connections.release();
        }
    }

    /** Lists first, because a source without any groups has no coordinator that could respond. */
    private static Set<TopicPartition> positions(SourceGroups groups, Key key) {
        List<String> ids = List.of(key.group());
        if ((key.isQueue() ? groups.shareGroups() : groups.list())
                .stream().anyMatch(group -> group.id().equals(key.group()))) {
            return key.isQueue()
                    ? GroupCopier.valueOf(groups.startOffsets(ids), key.group()).keySet()
                    : GroupCopier.valueOf(groups.offsets(ids), key.group()).keySet();
        }
        if (!groups.hidden(ids).isEmpty()) {
            throw new SourceException.Refused(
                    SourceException.Reason.RIGHTS,
                    "the link's user does not have Describe permission on the group at the source");
        }
        return Set.of();
    }

    private synchronized Found note(Key key, Found found) {
        failed.remove(key);
        failed.values().removeIf(each -> isOlder(each, KEEP));
        if (!found.problem().isEmpty() && failed.size() < MAX_LOOKUPS) {
            failed.put(key, found);
        }
        return found;
    }

    /** Explains the waits that the link will not end by itself, because Kafka's protocol cannot tell the clients. */
    synchronized List<String> warnings() {
        failed.entrySet()
                .removeIf(each -> isOlder(each.getValue(), KEEP)
                        || parts
                                .cluster()
                                .image()
                                .copies()
                                .ownedBy(each.getKey().link())
                                .stream()
                                .noneMatch(mirror -> mirror.state().isCopying()));
        Set<String> groups = failed.keySet().stream().map(Key::group).collect(Collectors.toSet());
        return failed.values().stream()
                .limit(1)
                .map(
                        found ->
                                "These groups cannot start on mirror topics until the link's source reports their offsets: "
                                        + LinkErrors.some(groups) + " (" + found.problem()
                                        + "). Fix the link, promote the topics, or leave the groups out of the link's --groups.")
                .toList();
    }

    private Found found(Set<TopicPartition> partitions, String problem) {
        return new Found(partitions, problem, parts.nanos().getAsLong());
    }

    private boolean isOlder(Found found, Duration age) {
        return parts.nanos().getAsLong() - found.atNanos() > age.toNanos();
    }
}
