package io.gokafka.broker.security.access;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.text.Hosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules by principal and resource, so that a check takes a few look-ups however many there are. Immutable. */
final class AclIndex {
    /** The rules of one principal by the names that they have, and the lengths of the prefixes among those. */
    private record Rules(Map<String, List<Acl>> byName, int[] prefixLengths) {
        static Rules of(List<Acl> acls) {
            return new Rules(
                    acls.stream().collect(Collectors.groupingBy(Acl::name)),
                    acls.stream()
                            .filter(Acl::prefixed)
                            .mapToInt(acl -> acl.name().length())
                            .distinct()
                            .toArray());
        }

        void addCandidates(String name, List<Acl> found) {
            found.addAll(byName.getOrDefault(name, List.of()));
            found.addAll(byName.getOrDefault(Acl.ANY, List.of()));
            for (int length : prefixLengths) {
                if (length < name.length()) {
                    found.addAll(byName.getOrDefault(name.substring(0, length), List.of()));
                }
            }
        }
    }

    private static final Rules NONE = Rules.of(List.of());

    private final List<Acl> source;
    private final Map<String, Rules> byUser;
    private final Set<String> usersWithRights;

    AclIndex(List<Acl> acls) {
        source = acls;
        usersWithRights = acls.stream()
                .filter(Acl::allows)
                .map(acl -> acl.principal().substring(Acl.USER.length()))
                .collect(Collectors.toSet());
        byUser = acls.stream()
                .collect(Collectors.groupingBy(
                        acl -> acl.principal().substring(Acl.USER.length()),
                        Collectors.collectingAndThen(Collectors.toList(), Rules::of)));
    }

    @SuppressWarnings("ReferenceEquality") // the list is the same object until it changes, and may be long
    boolean isOf(List<Acl> acls) {
        return source == acls;
    }

    /** Whether some rule allows the user something. */
    boolean allowsAnything(String user) {
        return usersWithRights.contains(user) || usersWithRights.contains(Acl.ANY);
    }

    /** The rule that decides: one that denies, else one that allows, else none. */
    Optional<Acl> deciding(String user, String host, Right right) {
        List<Acl> candidates = new ArrayList<>();
        byUser.getOrDefault(user, NONE).addCandidates(right.name(), candidates);
        byUser.getOrDefault(Acl.ANY, NONE).addCandidates(right.name(), candidates);
        Acl allowing = null;
        for (Acl acl : candidates) {
            if (applies(acl, host, right)) {
                if (!acl.allows()) {
                    return Optional.of(acl);
                }
                allowing = acl;
            }
        }
        return Optional.ofNullable(allowing);
    }

    /** A rule that denies, and that is for this user and not for all users. */
    Optional<Acl> denyingByName(String user, String host, Right right) {
        List<Acl> candidates = new ArrayList<>();
        byUser.getOrDefault(user, NONE).addCandidates(right.name(), candidates);
        for (Acl acl : candidates) {
            if (!acl.allows() && applies(acl, host, right)) {
                return Optional.of(acl);
            }
        }
        return Optional.empty();
    }

    private static boolean applies(Acl acl, String host, Right right) {
        boolean isOfOperation = acl.allows()
                ? acl.operation().implies(right.operation())
                : acl.operation() == Operation.ALL || acl.operation() == right.operation();
        return isOfOperation
                && acl.type() == right.type()
                && acl.covers(right.name())
                && Hosts.covers(acl.host(), host);
    }

    /** Whether there could be a topic that the user may write to. A pattern is tried with a name that no literal rule can have. */
    boolean writesSomeTopic(String user, String host) {
        return Stream.of(user, Acl.ANY)
                .flatMap(each -> byUser.getOrDefault(each, NONE).byName().values().stream())
                .flatMap(List::stream)
                .map(acl -> Right.topic(Operation.WRITE, acl.prefixed() ? acl.name() + "\0" : acl.name()))
                .anyMatch(
                        right -> deciding(user, host, right).filter(Acl::allows).isPresent());
    }
}
