package io.gokafka.broker.transfer;

import io.gokafka.api.source.SourceAccess;

/**
 * The ACLs of a cluster.
 *
 * @param knowsSubjects whether the list would have the ACLs of subjects. Kafka's protocol cannot list those
 */
public record AclRules(SourceAccess.Acls all, boolean knowsSubjects) {}
