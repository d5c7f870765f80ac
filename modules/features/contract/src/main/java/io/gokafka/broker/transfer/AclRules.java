package io.gokafka.broker.transfer;

import io.gokafka.api.source.SourceAccess;

/**
 * The ACLs of a cluster.
 *
 * @param isOfGokafka whether the list would have the ACLs of subjects and of the groups of tokens
 * @param onlyRestricts whether the list may be outdated. An import then only adds denials, and removes ACLs that allow
 */
public record AclRules(SourceAccess.Acls all, boolean isOfGokafka, boolean onlyRestricts) {
    /** A current list. */
    public AclRules(SourceAccess.Acls all, boolean isOfGokafka) {
        this(all, isOfGokafka, false);
    }
}
