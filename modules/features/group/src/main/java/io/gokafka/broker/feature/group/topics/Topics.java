package io.gokafka.broker.feature.group.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.access.Rights;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.feature.group.state.Subscription;
import io.gokafka.common.thread.CpuThreads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves subscriptions to topics. Caches pattern matches until the set of topics changes.
 *
 * <p>Threading: thread-safe.
 */
public final class Topics {
    private static final System.Logger LOG = System.getLogger(Topics.class.getName());

    /** The maximum number of cached patterns. Each holds the names that it matches. */
    private static final int MAX_REMEMBERED = 1_000;

    /** A match may take seconds and a coordinator waits for it, so it must not queue behind other clients' requests. */
    private static final CpuThreads PATTERNS = new CpuThreads("patterns of topics");

    private final TopicView view;
    private final PatternRights rights;
    private final Map<String, SortedSet<String>> matches = new HashMap<>();
    private Set<String> matchedNames = Set.of();

    public Topics(TopicView view, Rights rights) {
        this.rights = new PatternRights(rights);
        this.view = view;
    }

    public PatternRights rights() {
        return rights;
    }

    public OptionalInt partitionCount(String topic) {
        return view.partitionCount(topic);
    }

    /** See {@link TopicView#mark}. */
    public Optional<TopicMark> mark(String topic) {
        return view.mark(topic);
    }

    /** See {@link TopicView#isReadOnlyCopy}. */
    public boolean isReadOnlyCopy(String topic) {
        return view.isReadOnlyCopy(topic);
    }

    /** Whether an offset belongs to a topic that is known to be deleted. */
    public boolean isGone(StoredOffset stored) {
        return stored.topic().filter(view::isGone).isPresent();
    }

    /** The deleted topic that a name still refers to in a group's assignments. */
    public Optional<TopicMark> deleted(Group group, String name) {
        return Optional.ofNullable(group.header().topics().get(name)).filter(view::isGone);
    }

    /** Whether a restore is filling the topic, and may yet import offsets for it. */
    public boolean isFilledByRestore(String name) {
        return view.isFilledByRestore(name);
    }

    /** Whether a consumer group is waiting for the topic's restore to finish. Its members cannot have a position in that topic yet. */
    public boolean awaitsRestore(Group group, String name) {
        return !group.members().isEmpty()
                && view.isBeingRestored(name)
                && !group.header().topics().containsKey(name);
    }

    /**
     * The header for a group with these members. A recreated topic is omitted until no member holds a partition of the deleted one, because
     * clients keep their position in a partition that is not revoked, and would skip the new topic's first records.
     */
    public GroupHeader header(Group group, Map<String, Member> members, int epoch, long emptySince) {
        SortedMap<String, Integer> counts = partitionCounts(group, members);
        Map<String, TopicMark> marks = new HashMap<>();
        counts.keySet().forEach(name -> mark(name).ifPresent(mark -> marks.put(name, mark)));
        Set<String> held = heldBy(members);
        group.header().topics().forEach((name, mark) -> {
            boolean isGone = view.isGone(mark);
            if (held.contains(name) || (!isGone && counts.containsKey(name))) {
                marks.put(name, mark);
                if (isGone) {
                    counts.remove(name);
                }
            }
        });
        return new GroupHeader(epoch, emptySince, counts, marks);
    }

    private static Set<String> heldBy(Map<String, Member> members) {
        return members.values().stream()
                .flatMap(member -> Stream.concat(member.assigned().stream(), member.revoking().stream()))
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
    }

    /** The existing topics. Returns the same instance until something changes. */
    public Set<String> names() {
        return view.names();
    }

    /** All topics in a subscription, by name or by pattern. The named ones may not exist. */
    public SortedSet<String> wanted(Subscription subscription) {
        if (subscription.pattern().isEmpty()) {
            return subscription.topics();
        }
        SortedSet<String> all = new TreeSet<>(subscription.topics());
        all.addAll(matching(subscription.pattern().get()));
        return all;
    }

    /** The topics that a member names, and the matches of its pattern that the member may describe. */
    public SortedSet<String> assignable(Group group, String member, Subscription subscription) {
        if (subscription.pattern().isEmpty()) {
            return subscription.topics();
        }
        SortedSet<String> all = new TreeSet<>(subscription.topics());
        all.addAll(matching(subscription.pattern().get()).stream()
                .filter(rights.visibleTo(group, member))
                .toList());
        return all;
    }

    /** Whether a member with a pattern may have gained or lost a topic since the target was computed, for example through an ACL change. */
    public boolean mayMatchesHaveChanged(Group group) {
        return group.members().entrySet().stream()
                .filter(each -> each.getValue().subscription().pattern().isPresent())
                .anyMatch(each -> {
                    String id = each.getKey();
                    Set<String> now = assignable(group, id, each.getValue().subscription());
                    return rights.mayHaveChanged(group.name(), id, now, group.target(id))
                            || group.target(id).stream().anyMatch(partition -> !now.contains(partition.topic()));
                });
    }

    /** Throws {@link RequestException} with {@code INVALID_REGULAR_EXPRESSION} if the pattern cannot be matched. */
    public void check(Subscription subscription) {
        subscription.pattern().ifPresent(pattern -> match(pattern, view.names()));
    }

    /**
     * The subscribed topics that exist, with their partition counts. A topic is omitted until its restore, including the offsets, has
     * finished.
     */
    private SortedMap<String, Integer> partitionCounts(Group group, Map<String, Member> members) {
        SortedSet<String> wanted = new TreeSet<>();
        members.forEach((id, member) -> wanted.addAll(assignable(group, id, member.subscription())));
        wanted.removeIf(view::isBeingRestored);
        SortedMap<String, Integer> counts = new TreeMap<>();
        wanted.forEach(topic -> partitionCount(topic).ifPresent(count -> counts.put(topic, count)));
        return counts;
    }

    @SuppressWarnings("ReferenceEquality") // the view returns the same instance until something changes
    private synchronized SortedSet<String> matching(String pattern) {
        Set<String> names = view.names();
        if (names != matchedNames || matches.size() >= MAX_REMEMBERED) {
            matches.clear();
            matchedNames = names;
        }
        return matches.computeIfAbsent(pattern, p -> matching(p, names));
    }

    private static SortedSet<String> match(String pattern, Set<String> names) {
        return PATTERNS.call(List.of(), () -> TopicPattern.compile(pattern).matching(names));
    }

    /** For a pattern that was valid when the member subscribed. If there are now too many topics, it matches none. */
    private static SortedSet<String> matching(String pattern, Set<String> names) {
        try {
            return match(pattern, names);
        } catch (RequestException e) {
            if (e.code() != ErrorCode.INVALID_REGULAR_EXPRESSION) {
                throw e; // a failure must not be mistaken for "no topics"
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A topic subscription pattern no longer matches any topics: {0}",
                    e.getMessage());
            return new TreeSet<>();
        }
    }
}
