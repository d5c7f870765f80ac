package io.gokafka.api.request;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import java.util.List;

/** Lists the ACLs that a filter selects. Fails with {@code SECURITY_DISABLED} if security is disabled. */
public record DescribeAcls(AclFilter filter) implements Request<DescribeAcls.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The ACLs, oldest first. */
    public record Result(List<Acl> acls) implements Response {
        public Result {
            acls = List.copyOf(acls);
        }
    }
}
