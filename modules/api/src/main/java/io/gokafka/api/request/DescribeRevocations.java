package io.gokafka.api.request;

import io.gokafka.api.security.Acl;
import java.util.List;

/**
 * Lists access that was taken away and not given back, so that a tool can avoid restoring it by accident. Needs {@code DESCRIBE} on the cluster.
 * Fails with {@code SECURITY_DISABLED} where security is off, and with {@link ErrorCode#UNSUPPORTED} on a broker of an earlier version.
 */
public record DescribeRevocations() implements Request<DescribeRevocations.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * What was revoked.
     *
     * @param acls the latest 1,000 removed ACLs that allowed something, oldest first
     * @param users the deleted users, by name
     */
    public record Result(List<Acl> acls, List<String> users) implements Response {
        public Result {
            acls = List.copyOf(acls);
            users = List.copyOf(users);
        }
    }
}
