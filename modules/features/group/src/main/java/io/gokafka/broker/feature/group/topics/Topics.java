package io.gokafka.broker.feature.group.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.CpuThreads;
import io.gokafka.api.security.Rights;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.feature.group.state.Subscription;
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
 * The topics that subscriptions come to. Remembers what patterns match, for as long as the topics stay the same.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class Topics {
    private static final System.Logger LOG = System.getLogger(Topics.class.getName());

    /** Patterns remembered; each costs the names that it matches. */
    private static final int MAX_REMEMBERED = 1_000;

    /** A match may take seconds. A coordinator waits for it, and so must not queue behind the requests of other clients. */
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

    /** See {@link TopicView#isCopy}. */
    public boolean isCopy(String topic) {
        return view.isCopy(topic);
    }

    /** Whether what is stored is of a topic that is known to be deleted. */
    public boolean isGone(StoredOffset stored) {
        return stored.topic().filter(view::isGone).isPresent();
    }

    /** The deleted topic that a name still stands for in a group's assignments. */
    public Optional<TopicMark> deleted(Group group, String name) {
        return Optional.ofNullable(group.header().topics().get(name)).filter(view::isGone);
    }

    /** Whether a restore is filling the topic, and may yet import offsets for it. */
    public boolean isFilledByRestore(String name) {
        return view.isFilledByRestore(name);
    }

    /** Whether a consumer group gets the topic only after the topic's restore. The group's members cannot have a position in that topic yet. */
    public boolean awaitsRestore(Group group, String name) {
        return !group.members().isEmpty()
                && view.isBeingRestored(name)
                && !group.header().topics().containsKey(name);
    }

    /**
     * The header of a group with these members. A topic that was created again is left out until no member holds a partition of the deleted
     * topic: clients keep their position in a partition that is not revoked, and would skip the new topic's first records.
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

    /** The topics that exist; the same object as long as nothing has changed. */
    public Set<String> names() {
        return view.names();
    }

    /** All topics that are wanted, by name or by pattern; those named may not exist. */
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

    /** Whether a member with a pattern may have gained or lost a topic since the group's target was computed, as by a change of ACLs. */
    public boolean mayMatchesHaveChanged(Group group) {
        return group.members().entrySet().stream()
                .filter(each -> each.getValue().wants().pattern().isPresent())
                .anyMatch(each -> {
                    String id = each.getKey();
                    Set<String> now = assignable(group, id, each.getValue().wants());
                    return rights.mayHaveChanged(group.name(), id, now, group.target(id))
                            || group.target(id).stream().anyMatch(partition -> !now.contains(partition.topic()));
                });
    }

    /** Throws {@link RequestException} with {@code INVALID_REGULAR_EXPRESSION} when a pattern cannot be matched. */
    public void check(Subscription subscription) {
        subscription.pattern().ifPresent(pattern -> match(pattern, view.names()));
    }

    /** The topics that members want and that exist, with their partition counts. A topic is left out until its restore has imported the offsets and has ended. */
    private SortedMap<String, Integer> partitionCounts(Group group, Map<String, Member> members) {
        SortedSet<String> wanted = new TreeSet<>();
        members.forEach((id, member) -> wanted.addAll(assignable(group, id, member.wants())));
        wanted.removeIf(view::isBeingRestored);
        SortedMap<String, Integer> counts = new TreeMap<>();
        wanted.forEach(topic -> partitionCount(topic).ifPresent(count -> counts.put(topic, count)));
        return counts;
    }

    @SuppressWarnings("ReferenceEquality") // the view promises the same object as long as nothing has changed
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

    /** A pattern that was good when its member brought it: too many topics by now are a reason to match none of them. */
    private static SortedSet<String> matching(String pattern, Set<String> names) {
        try {
            return match(pattern, names);
        } catch (RequestException e) {
            if (e.code() != ErrorCode.INVALID_REGULAR_EXPRESSION) {
                throw e; // no answer is not "no topics"
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A topic subscription pattern no longer matches any topics: {0}",
                    e.getMessage());
            return new TreeSet<>();
        }
    }
}
