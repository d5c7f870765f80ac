package io.gokafka.broker.metadata;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ScramCredential;
import java.util.List;
import java.util.Map;

/**
 * Users, rules and quotas at one moment. Immutable, and the same object until one of them changes.
 *
 * @param acls the rules, oldest first
 * @param users credentials by user; an empty list stands for an initial user that was deleted
 * @param quotas limits by entity; none is empty
 */
public record SecurityImage(
        List<Acl> acls, Map<String, List<ScramCredential>> users, Map<QuotaEntity, Map<QuotaType, Double>> quotas) {
    /** Nothing is set. */
    public static final SecurityImage EMPTY = new SecurityImage(List.of(), Map.of(), Map.of());
}
