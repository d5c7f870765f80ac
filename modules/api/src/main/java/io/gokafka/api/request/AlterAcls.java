package io.gokafka.api.request;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import java.util.List;
import java.util.function.Supplier;

/**
 * Removes some ACLs and then adds others. The changes are applied atomically. Fails with {@code SECURITY_DISABLED} if security is disabled.
 *
 * @param add the ACLs to add; adding an existing one is not an error
 * @param remove filters that select the ACLs to remove
 */
public record AlterAcls(List<Acl> add, List<AclFilter> remove) implements Request<AlterAcls.Result> {
    public AlterAcls {
        add = List.copyOf(add);
        remove = List.copyOf(remove);
    }

    /**
     * The single rule that a filter selects.
     *
     * @throws RequestException {@code INVALID_REQUEST} if a component is unspecified
     */
    public static Acl aclOf(AclFilter filter) {
        Supplier<RequestException> open = () -> new RequestException(
                ErrorCode.INVALID_REQUEST, "an ACL must specify every field; only a filter can leave some unset");
        if (filter.patterns() != AclFilter.Patterns.LITERAL && filter.patterns() != AclFilter.Patterns.PREFIXED) {
            throw open.get();
        }
        return new Acl(
                filter.principal().orElseThrow(open),
                filter.host().orElseThrow(open),
                filter.allows().orElseThrow(open),
                filter.operation().orElseThrow(open),
                filter.type().orElseThrow(open),
                filter.name().orElseThrow(open),
                filter.patterns() == AclFilter.Patterns.PREFIXED);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The change is durable, and reaches the other brokers within moments.
     *
     * @param removed the ACLs that were removed
     */
    public record Result(List<Acl> removed) implements Response {
        public Result {
            removed = List.copyOf(removed);
        }
    }
}
