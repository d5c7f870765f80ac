package io.gokafka.broker.security.access;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Principals;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Session;
import io.gokafka.broker.text.Hosts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Indexes ACLs by principal and resource, so that a check takes a few lookups however many ACLs there are. Immutable. */
final class AclIndex {
    /** One principal's ACLs by resource name, and the lengths of the prefixes among those names. */
    private record Rules(Map<String, List<Acl>> byName, int[] prefixLengths, boolean allowsAnything) {
        static Rules of(List<Acl> acls) {
            return new Rules(
                    acls.stream().collect(Collectors.groupingBy(Acl::name)),
                    acls.stream()
                            .filter(Acl::prefixed)
                            .mapToInt(acl -> acl.name().length())
                            .distinct()
                            .toArray(),
                    acls.stream().anyMatch(Acl::allows));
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
    private final Map<String, Rules> byGroup;

    AclIndex(List<Acl> acls) {
        source = acls;
        byUser = byName(acls.stream().filter(acl -> !isOfGroup(acl)));
        byGroup = new HashMap<>(byName(acls.stream().filter(AclIndex::isOfGroup)));
        byGroup.put(
                Session.UNKNOWN_GROUPS,
                Rules.of(acls.stream()
                        .filter(acl -> isOfGroup(acl) && !acl.allows())
                        .toList()));
    }

    private static boolean isOfGroup(Acl acl) {
        return Principals.isGroup(acl.principal());
    }

    private static Map<String, Rules> byName(Stream<Acl> acls) {
        return acls.collect(Collectors.groupingBy(
                acl -> Principals.nameOf(acl.principal()),
                Collectors.collectingAndThen(Collectors.toList(), Rules::of)));
    }

    @SuppressWarnings("ReferenceEquality") // the list is the same object until it changes, and may be long
    boolean isOf(List<Acl> acls) {
        return source == acls;
    }

    /** Whether any ACL allows the user anything. */
    boolean allowsAnything(String user, Set<String> groups) {
        return byUser.getOrDefault(user, NONE).allowsAnything()
                || byUser.getOrDefault(Acl.ANY, NONE).allowsAnything()
                || ofGroups(groups).stream().anyMatch(Rules::allowsAnything);
    }

    /** Both a token and the ACLs may list thousands of groups, so this iterates over the smaller set. */
    private List<Rules> ofGroups(Set<String> groups) {
        if (groups.isEmpty()) {
            return List.of();
        }
        List<Rules> found = new ArrayList<>();
        for (String group : groups.size() < byGroup.size() ? groups : byGroup.keySet()) {
            Rules rules = byGroup.get(group);
            if (rules != null && groups.contains(group)) {
                found.add(rules);
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** The deciding ACL: a deny if there is one, otherwise an allow, otherwise none. */
    Optional<Acl> deciding(String user, Set<String> groups, String host, Right right) {
        List<Acl> candidates = new ArrayList<>();
        byUser.getOrDefault(user, NONE).addCandidates(right.name(), candidates);
        byUser.getOrDefault(Acl.ANY, NONE).addCandidates(right.name(), candidates);
        if (!groups.isEmpty()) {
            ofGroups(groups).forEach(rules -> rules.addCandidates(right.name(), candidates));
        }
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

    /** A deny ACL for this specific user, ignoring wildcard principals. */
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

    /** Whether there could be a topic that the user may write to. */
    boolean writesSomeTopic(String user, Set<String> groups, String host) {
        return sampleRights(user, groups, Operation.WRITE).anyMatch(right -> allows(user, groups, host, right));
    }

    boolean allows(String user, Set<String> groups, String host, Right right) {
        return deciding(user, groups, host, right).filter(Acl::allows).isPresent();
    }

    /** The group ACLs without which the user would get a different decision for some topic. */
    List<Acl> decisiveOfGroups(String user, Set<String> groups, String host, Operation operation) {
        return sampleRights(user, groups, operation)
                .flatMap(right ->
                        deciding(user, groups, host, right)
                                .filter(acl -> acl.allows() != allows(user, Set.of(), host, right))
                                .stream())
                .distinct()
                .toList();
    }

    /** An ACL of any group that applies to a permission. */
    Optional<Acl> ofAnyGroup(String host, Right right, boolean allows) {
        return source.stream()
                .filter(acl -> isOfGroup(acl) && acl.allows() == allows && applies(acl, host, right))
                .findFirst();
    }

    /** One sample topic per ACL. A prefix is tested with a name that no literal ACL can have. */
    private Stream<Right> sampleRights(String user, Set<String> groups, Operation operation) {
        return Stream.concat(
                        Stream.of(user, Acl.ANY).map(each -> byUser.getOrDefault(each, NONE)),
                        ofGroups(groups).stream())
                .flatMap(rules -> rules.byName().values().stream())
                .flatMap(List::stream)
                .map(acl -> Right.topic(operation, acl.prefixed() ? acl.name() + "\0" : acl.name()));
    }
}
