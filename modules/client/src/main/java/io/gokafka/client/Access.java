package io.gokafka.client;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.client.cluster.Caller;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Manages users, ACLs and quotas. A change is durable when its method returns, and reaches all brokers within moments. Methods fail as
 * described in {@link GokafkaClient}. Thread-safe.
 *
 * {@snippet :
 * void letRead(GokafkaClient client, String user, String password) {
 *     client.access().createUser(user, password);
 *     client.access().addRules(List.of(Acl.allow(user, Operation.READ, ResourceType.TOPIC, "orders*")));
 * }
 * }
 */
public final class Access {
    private final Caller caller;

    Access(Caller caller) {
        this.caller = caller;
    }

    /** Creates a user, or fails with {@code USER_EXISTS}. Only salted hashes of the password are sent. */
    public void createUser(String name, String password) {
        alter(new AlterUser(name, credentials(password), List.of(), Optional.of(false)), ErrorCode.USER_EXISTS);
    }

    /** Changes a password, or fails with {@code UNKNOWN_USER}. This ends the user's sessions unless the password is unchanged. */
    public void changePassword(String name, String password) {
        List<ScramCredential> fresh = credentials(password);
        List<ScramCredential> set = new ArrayList<>();
        // A user who may alter users may still be denied permission to list them.
        caller
                .ask(
                        new DescribeUsers(),
                        failure -> failure.code() == ErrorCode.CLUSTER_DENIED
                                ? Optional.of(new DescribeUsers.Result(List.of()))
                                : Optional.empty())
                .users()
                .stream()
                .filter(user -> user.name().equals(name))
                .forEach(user -> set.addAll(user.credentialsOf(password)));
        set.addAll(fresh);
        caller.ask(new AlterUser(name, set, List.of(), Optional.of(true)));
    }

    /**
     * Deletes a user and ends their sessions. As in Kafka, their ACLs and quotas remain. A user without a password can be deleted if an ACL
     * names them.
     */
    public void deleteUser(String name) {
        alter(
                new AlterUser(name, List.of(), List.of(ScramMechanism.values()), Optional.of(true)),
                ErrorCode.UNKNOWN_USER);
    }

    /** The users that have a password, sorted by name. */
    public List<DescribeUsers.User> users() {
        return caller.ask(new DescribeUsers()).users();
    }

    /** Each user's traffic, connections and throttled time. An unresponsive broker is not an error, and is listed in the result. */
    public DescribeUserUsage.Result usage() {
        return caller.ask(new DescribeUserUsage());
    }

    /** Adds ACLs atomically. Adding an existing one is not an error. */
    public void addRules(List<Acl> rules) {
        caller.ask(new AlterAcls(rules, List.of()));
    }

    /** Removes the ACLs that match any of the filters, and returns them. */
    public List<Acl> removeRules(List<AclFilter> filters) {
        return caller.ask(new AlterAcls(List.of(), filters)).removed();
    }

    /** The ACLs that match a filter, oldest first. */
    public List<Acl> rules(AclFilter filter) {
        return caller.ask(new DescribeAcls(filter)).acls();
    }

    /** Checks whether a user has a permission, and why; see {@link CheckAccess}. */
    public CheckAccess.Result check(String user, String host, Right right) {
        return check(user, List.of(), host, right);
    }

    /** Checks a permission for a user whose OAuth token names these groups. */
    public CheckAccess.Result check(String user, List<String> groups, String host, Right right) {
        return caller.ask(new CheckAccess(user, host, right, groups));
    }

    /** Sets some of an entity's quotas and removes others. */
    public void alterQuotas(QuotaEntity entity, Map<QuotaType, Double> set, List<QuotaType> remove) {
        caller.ask(new AlterQuotas(entity, set, remove, false));
    }

    /** The quotas of each entity that has any. */
    public Map<QuotaEntity, Map<QuotaType, Double>> quotas() {
        return caller.ask(new DescribeQuotas()).quotas();
    }

    /** Durably changes the limits of a topic prefix. See {@link AlterPrefixLimits} for the required permission and the errors. */
    public void alterPrefixLimits(AlterPrefixLimits change) {
        caller.ask(change);
    }

    /** The topic prefixes that have limits, with their usage. See {@link DescribePrefixLimits} for which ones a user sees. */
    public List<DescribePrefixLimits.Prefix> prefixLimits() {
        return caller.ask(new DescribePrefixLimits()).prefixes();
    }

    /** If an attempt's response was lost, the error code {@code done} on the retry means that it succeeded. */
    private void alter(AlterUser request, ErrorCode done) {
        caller.ask(request, failure -> failure.code() == done ? Optional.of(new AlterUser.Result()) : Optional.empty());
    }

    private static List<ScramCredential> credentials(String password) {
        Require.that(!password.isEmpty(), "the password must not be empty");
        return ScramCredential.allOf(password, new SecureRandom());
    }
}
