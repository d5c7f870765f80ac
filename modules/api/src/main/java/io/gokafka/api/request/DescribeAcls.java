package io.gokafka.api.request;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import java.util.List;

/** Lists the rules that a filter selects. For any broker; fails with {@code SECURITY_DISABLED} where security is off. */
public record DescribeAcls(AclFilter filter) implements Request<DescribeAcls.Result> {
    /** The rules, oldest first. */
    public record Result(List<Acl> acls) implements Response {
        public Result {
            acls = List.copyOf(acls);
        }
    }
}
