package io.gokafka.broker.metadata.decision;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Principals;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.AclsChanged;
import io.gokafka.broker.metadata.ClusterRecord.QuotasChanged;
import io.gokafka.broker.metadata.ClusterRecord.UserChanged;
import io.gokafka.broker.metadata.ClusterRecord.UserDeleted;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Password;
import io.gokafka.broker.metadata.SecurityImage;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.text.Hosts;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates changes to users, ACLs and quotas and turns them into records. The limits keep the metadata small, because every broker holds
 * it in memory. Pure.
 */
public final class SecurityDecisions {
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_AT_ONCE = 10_000;
    private static final int MAX_NAME = 255;

    private SecurityDecisions() {}

    public static Decision<AlterAcls.Result> alter(ClusterState state, AlterAcls request) {
        request.add().forEach(SecurityDecisions::check);
        checkAtOnce(request.add().size() + request.remove().size());
        List<Acl> all = state.view().security().acls();
        List<Acl> removed = all.stream()
                .filter(acl -> request.remove().stream().anyMatch(filter -> filter.selects(acl)))
                .toList();
        checkAtOnce(removed.size());
        checkRoom(all.size() - removed.size() + request.add().size(), "ACLs");
        boolean unchanged = removed.isEmpty() && request.add().isEmpty();
        return ClusterDecisions.decision(
                unchanged ? List.of() : List.of(new AclsChanged(removed, request.add())),
                new AlterAcls.Result(removed));
    }

    /** Whether a request adds an ACL for a group of the identity provider. */
    public static boolean addsGroups(AlterAcls request) {
        return request.add().stream().map(Acl::principal).anyMatch(Principals::isGroup);
    }

    /** Whether an ACL can be stored. */
    public static boolean isAllowed(Acl acl) {
        try {
            check(acl);
            return true;
        } catch (RequestException e) {
            return false;
        }
    }

    /** Throws {@link RequestException} for an ACL that cannot be stored. */
    public static void check(Acl acl) {
        boolean isOfGroup = Principals.isGroup(acl.principal());
        if (isOfGroup
                ? acl.principal().equals(Acl.GROUP + Acl.ANY)
                : !acl.principal().startsWith(Acl.USER)) {
            throw invalid("'" + Printable.text(acl.principal())
                    + "' is not a valid principal: use User:NAME, Group:NAME, or User:* for all users");
        }
        checkName(isOfGroup ? "a group name" : "a username", Principals.nameOf(acl.principal()));
        checkName("a resource name", acl.name());
        checkName("a host", acl.host());
        if (acl.type() == ResourceType.CLUSTER && !acl.covers(ResourceType.CLUSTER_NAME)) {
            throw invalid("the resource name in a cluster ACL must be " + ResourceType.CLUSTER_NAME);
        }
        if (!Hosts.isValid(acl.host())) {
            throw invalid("'" + acl.host()
                    + "' is not a valid ACL host: use an IP address, a range such as 10.0.0.0/8, or *");
        }
    }

    /** Creates, changes or deletes a user. {@code initial} holds the user's credentials from the initial users file. */
    public static Decision<AlterUser.Result> alter(
            ClusterState state, AlterUser request, List<ScramCredential> initial, long nowMillis) {
        String name = request.name();
        checkUserName(name);
        Map<String, List<ScramCredential>> users = state.view().security().users();
        Password before = state.view().security().password(name, initial);
        int deleted = (int) users.values().stream().filter(List::isEmpty).count();
        if (deleted >= MAX_ENTRIES || !deletesUserWithoutPassword(state, request, initial)) {
            checkExistence(
                    request,
                    before.credentials().stream()
                            .map(ScramCredential::mechanism)
                            .toList());
        }
        checkRoom(users.size() - deleted + (users.getOrDefault(name, List.of()).isEmpty() ? 1 : 0), "users");
        Password after = before.after(request, nowMillis);
        // Kafka's clients delete credentials and not users, so they leave `exists` empty. The user can still
        // authenticate with a certificate.
        boolean deletesUser = after.credentials().isEmpty() && request.exists().orElse(false);
        boolean isRemembered = !initial.isEmpty() || (deletesUser && deleted < MAX_ENTRIES);
        List<ClusterRecord> records = new ArrayList<>();
        records.add(new UserChanged(name, after.credentials(), isRemembered, after.change()));
        if (recordsDeletion(state, name, initial, deletesUser)) {
            records.add(new UserDeleted(name, nowMillis));
        }
        return ClusterDecisions.decision(records, new AlterUser.Result());
    }

    /** An earlier version stored no time for a deletion, so the time at which that user is recreated takes its place. */
    private static boolean recordsDeletion(
            ClusterState state, String name, List<ScramCredential> initial, boolean deletesUser) {
        SecurityImage security = state.view().security();
        if (security.deletions().containsKey(name)) {
            return deletesUser;
        }
        return (deletesUser || security.isDeleted(name, initial))
                && state.level().includes(FeatureLevel.REMOVALS)
                && security.deletions().size() < MAX_ENTRIES;
    }

    /** Throws {@link RequestException} for a name that a user with a password cannot have. */
    public static void checkUserName(String name) {
        checkName("a username", name);
        if (name.equals(Acl.ANY) || name.equals(Session.ANONYMOUS.user())) {
            throw invalid("the name '" + name + "' is reserved in ACLs: choose a different one");
        }
    }

    /**
     * Whether the request deletes a user that has only certificates or tokens. Only an ACL or the initial users file shows that such a user
     * exists, so a misspelled name is still rejected.
     */
    private static boolean deletesUserWithoutPassword(
            ClusterState state, AlterUser request, List<ScramCredential> initial) {
        SecurityImage security = state.view().security();
        if (!request.exists().orElse(false)
                || !request.set().isEmpty()
                || request.remove().isEmpty()) {
            return false;
        }
        if (!initial.isEmpty()) {
            return state.level().includes(FeatureLevel.REMOVALS)
                    && security.password(request.name(), initial).credentials().isEmpty()
                    && !security.isDeleted(request.name(), initial);
        }
        return !security.users().containsKey(request.name())
                && security.acls().stream().anyMatch(acl -> acl.principal().equals(Acl.USER + request.name()));
    }

    private static void checkExistence(AlterUser request, List<ScramMechanism> present) {
        String user = "user '" + request.name() + "'";
        if (present.isEmpty() && request.exists().orElse(!request.remove().isEmpty())) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_USER,
                    user
                            + " does not exist: 'gokafka users list' shows the users that have a password; to lock out any other user, use 'gokafka acls deny'");
        }
        if (!present.isEmpty() && !request.exists().orElse(true)) {
            throw new RequestException(
                    ErrorCode.USER_EXISTS,
                    user + " already exists; to change its password, use 'gokafka users password'");
        }
        if (!request.remove().isEmpty() && Collections.disjoint(present, request.remove())) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_USER,
                    user + " has no credential for "
                            + request.remove().getFirst().saslName());
        }
    }

    public static Decision<AlterQuotas.Result> alter(ClusterState state, AlterQuotas request) {
        QuotaEntity entity = request.entity();
        check(entity, request.set().keySet());
        Stream.of(entity.user(), entity.clientId(), entity.ip())
                .flatMap(Optional::stream)
                .filter(name -> !name.equals(QuotaEntity.DEFAULT))
                .forEach(name -> checkName("a quota entity name", name));
        request.set().forEach((type, limit) -> {
            if (!Double.isFinite(limit) || limit <= 0) {
                throw invalid(type.key() + " must be greater than 0, not " + limit);
            }
        });
        Map<QuotaEntity, Map<QuotaType, Double>> all = state.view().security().quotas();
        checkRoom(all.size() + (all.containsKey(entity) ? 0 : 1), "quotas");
        Map<QuotaType, Double> quotas = new HashMap<>(all.getOrDefault(entity, Map.of()));
        request.remove().forEach(quotas::remove);
        quotas.putAll(request.set());
        return ClusterDecisions.decision(
                request.validateOnly() ? List.of() : List.of(new QuotasChanged(entity, quotas)),
                new AlterQuotas.Result());
    }

    private static void check(QuotaEntity entity, Set<QuotaType> types) {
        boolean isOfClient = entity.user().isPresent() || entity.clientId().isPresent();
        if (isOfClient == entity.ip().isPresent()) {
            throw invalid("a quota must specify either an IP address, or a user, a client ID or both");
        }
        for (QuotaType type : types) {
            if (isOfClient == (type == QuotaType.CONNECTION_CREATION_RATE)) {
                throw invalid(
                        type.key() + " cannot be set for " + (isOfClient ? "a user or client ID" : "an IP address")
                                + ": connection_creation_rate applies to IP addresses, and all other quotas to users and client IDs");
            }
        }
    }

    private static void checkName(String what, String name) {
        if (name.isEmpty() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw invalid(what + " must be 1 to " + MAX_NAME + " characters long, with no control characters: '"
                    + Printable.text(name) + "'");
        }
    }

    private static void checkAtOnce(int rules) {
        if (rules > MAX_AT_ONCE) {
            throw invalid("the request changes " + rules + " ACLs; the maximum per request is " + MAX_AT_ONCE);
        }
    }

    private static void checkRoom(int entries, String what) {
        if (entries > MAX_ENTRIES) {
            throw invalid(
                    "a cluster can have at most " + MAX_ENTRIES + " " + what + ": remove the ones you do not need");
        }
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }
}
