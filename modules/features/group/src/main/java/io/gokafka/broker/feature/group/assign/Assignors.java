package io.gokafka.broker.feature.group.assign;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.state.Member;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** The server-side assignors, and the choice between them. */
public final class Assignors {
    public static final String UNIFORM = "uniform";
    public static final String RANGE = "range";

    private Assignors() {}

    public static boolean isKnown(String name) {
        return name.equals(UNIFORM) || name.equals(RANGE);
    }

    /** The assignor that most members request, or uniform if they have no preference or are tied. */
    public static String preferredBy(Collection<Member> members) {
        long range = members.stream().filter(m -> wants(m, RANGE)).count();
        long uniform = members.stream().filter(m -> wants(m, UNIFORM)).count();
        return range > uniform ? RANGE : UNIFORM;
    }

    /** Computes an assignment with the members' preferred assignor. */
    public static SortedMap<String, SortedSet<TopicPartition>> assign(
            Map<String, Member> members,
            Map<String, ? extends Set<String>> wanted,
            Map<String, Integer> partitionCounts,
            Map<String, ? extends Set<TopicPartition>> previous) {
        if (preferredBy(members.values()).equals(UNIFORM)) {
            return Assignor.assign(wanted, partitionCounts, previous);
        }
        SortedMap<String, String> instances = new TreeMap<>();
        members.forEach((id, member) -> member.identity().instanceId().ifPresent(name -> instances.put(id, name)));
        return RangeAssignor.assign(wanted, instances, partitionCounts, previous);
    }

    private static boolean wants(Member member, String assignor) {
        return member.subscription().assignor().filter(assignor::equals).isPresent();
    }
}
