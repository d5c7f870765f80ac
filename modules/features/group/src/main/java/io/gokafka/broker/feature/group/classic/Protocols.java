package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.JoinGroup;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the protocols that all members of a group support. Pure. */
final class Protocols {
    private Protocols() {}

    /** Whether a joining member supports a protocol that all of these members support. */
    static boolean fit(Collection<ClassicMember> members, List<JoinGroup.Protocol> newcomer) {
        Set<String> common = common(members);
        return newcomer.stream().anyMatch(p -> common.contains(p.name()));
    }

    /**
     * The common protocol that most members prefer. The first member's order breaks ties. Throws {@link IllegalStateException} if there is
     * no common protocol.
     */
    static String choose(Collection<ClassicMember> members) {
        Set<String> common = common(members);
        Map<String, Integer> votes = new TreeMap<>();
        for (ClassicMember member : members) {
            names(member).stream()
                    .filter(common::contains)
                    .findFirst()
                    .ifPresent(name -> votes.merge(name, 1, Integer::sum));
        }
        String best = null;
        for (String name : common) {
            if (best == null || votes.getOrDefault(name, 0) > votes.getOrDefault(best, 0)) {
                best = name;
            }
        }
        if (best == null) {
            throw new IllegalStateException("members without a common protocol were admitted");
        }
        return best;
    }

    /** In the first member's order. */
    private static Set<String> common(Collection<ClassicMember> members) {
        Set<String> common = new LinkedHashSet<>();
        boolean first = true;
        for (ClassicMember member : members) {
            if (first) {
                common.addAll(names(member));
                first = false;
            } else {
                common.retainAll(Set.copyOf(names(member)));
            }
        }
        return common;
    }

    private static List<String> names(ClassicMember member) {
        return member.protocols().stream().map(JoinGroup.Protocol::name).toList();
    }
}
