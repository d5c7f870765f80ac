package io.gokafka.broker.transfer;

import io.gokafka.api.source.SourceAccess;

/**
 * The ACLs of a cluster.
 *
 * @param isOfGokafka whether the list would include ACLs for subjects and token groups
 * @param onlyRestricts whether the list may be stale, in which case an import only adds deny ACLs and removes allow ACLs
 */
public record AclRules(SourceAccess.Acls all, boolean isOfGokafka, boolean onlyRestricts) {
    /** A list that is up to date. */
    public AclRules(SourceAccess.Acls all, boolean isOfGokafka) {
        this(all, isOfGokafka, false);
    }
}
