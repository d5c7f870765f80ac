package io.gokafka.api.request;

import io.gokafka.api.security.Acl;
import java.util.List;

/**
 * Lists access that was revoked and not granted again, so that a tool can avoid restoring it by accident. Requires {@code DESCRIBE}
 * permission on the cluster. Fails with {@code SECURITY_DISABLED} if security is disabled.
 */
public record DescribeRevocations() implements Request<DescribeRevocations.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * What was revoked.
     *
     * @param acls the 1,000 most recently removed allow ACLs, oldest first
     * @param users the deleted users, sorted by name
     */
    public record Result(List<Acl> acls, List<String> users) implements Response {
        public Result {
            acls = List.copyOf(acls);
            users = List.copyOf(users);
        }
    }
}
