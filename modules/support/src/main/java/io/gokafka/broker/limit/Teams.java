package io.gokafka.broker.limit;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Determines whose share a name counts toward. No owner is stored. Instead, the team consists of the principals in the most specific ACLs
 * that allow filling that name. A name that only {@code *} covers counts toward its first word.
 *
 * <p>Immutable.
 */
public final class Teams {
    /**
     * A holder of shares.
     *
     * @param name for operators
     * @param hasAcl false for a team that only a first word defines
     */
    public record Team(String name, boolean hasAcl) {}

    /** The team of names with neither an ACL nor a first word, such as UUIDs. */
    static final Team OTHERS = new Team("other names", false);

    /** A cluster without ACLs. */
    public static final Teams NONE = new Teams(List.of(), ResourceType.TOPIC);

    /** The start of a hexadecimal number is not a word. */
    private static final Pattern FIRST_WORD = Pattern.compile("(?!\\p{XDigit}{8})_*+\\p{L}{2,40}+(?=\\d*+([\\W_]|$))");

    private final List<Acl> source;
    private final Map<String, Team> byName;
    private final Map<String, Team> byPrefix;
    private final List<Integer> longestFirst;

    Teams(List<Acl> acls, ResourceType type) {
        source = acls;
        Map<Boolean, List<Acl>> prefixed = acls.stream()
                .filter(acl -> acl.allows() && acl.type() == type && allowsFilling(acl))
                .collect(Collectors.partitioningBy(Acl::prefixed));
        byName = teamsOf(prefixed.getOrDefault(false, List.of()));
        byPrefix = teamsOf(prefixed.getOrDefault(true, List.of()));
        longestFirst = byPrefix.keySet().stream()
                .map(String::length)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private static boolean allowsFilling(Acl acl) {
        return acl.type() == ResourceType.GROUP
                ? acl.operation().implies(Operation.READ)
                : acl.operation().implies(Operation.WRITE) || acl.operation().implies(Operation.CREATE);
    }

    private static Map<String, Team> teamsOf(List<Acl> acls) {
        Map<String, Team> teams = new HashMap<>();
        acls.stream().collect(Collectors.groupingBy(Acl::name)).forEach((name, own) -> {
            String principals =
                    own.stream().map(Teams::holderOf).distinct().sorted().collect(Collectors.joining(", "));
            teams.put(name, new Team(principals, true));
        });
        return teams;
    }

    /** Two prefixes that are open to all users are not one team. */
    private static String holderOf(Acl acl) {
        return acl.principal().equals(Acl.USER + Acl.ANY) ? acl.pattern() : acl.principal();
    }

    @SuppressWarnings("ReferenceEquality") // the list is the same object until it changes, and may be long
    boolean isOf(List<Acl> acls) {
        return source == acls;
    }

    /** False in a cluster without ACLs, where all names have one team. */
    public boolean areSeveral() {
        return !source.isEmpty();
    }

    /** The team of a name, which need not exist yet. */
    public Team of(String name) {
        Team exact = byName.get(name);
        if (exact != null) {
            return exact;
        }
        for (int length : longestFirst) {
            Team team = length <= name.length() ? byPrefix.get(name.substring(0, length)) : null;
            if (team != null) {
                return team;
            }
        }
        Matcher word = FIRST_WORD.matcher(name);
        return areSeveral() && word.lookingAt() ? new Team(word.group() + Acl.ANY, false) : OTHERS;
    }
}
