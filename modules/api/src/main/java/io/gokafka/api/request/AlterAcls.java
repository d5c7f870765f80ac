package io.gokafka.api.request;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import java.util.List;

/**
 * Removes ACLs, then adds ACLs. All changes are made, or none. Fails with {@code SECURITY_DISABLED} where security is off.
 *
 * @param add rules to add; one that is there already is no error
 * @param remove selects the rules to remove
 */
public record AlterAcls(List<Acl> add, List<AclFilter> remove) implements Request<AlterAcls.Result> {
    public AlterAcls {
        add = List.copyOf(add);
        remove = List.copyOf(remove);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The change is durable. Other brokers follow it within moments.
     *
     * @param removed the rules that were removed
     */
    public record Result(List<Acl> removed) implements Response {
        public Result {
            removed = List.copyOf(removed);
        }
    }
}
