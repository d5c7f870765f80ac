package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.LinkScope;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.broker.metadata.SecurityDecisions;
import io.gokafka.broker.metadata.SecurityImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The ACLs and quotas that a link has to add here. A link removes none: it cannot tell its own from those of an operator.
 *
 * @param acls those that are missing here, denials first; none while there is an obstacle
 * @param quotas those that are missing or different here
 * @param notes what is left out
 * @param obstacles why no ACL is copied
 */
record AccessPlan(
        List<Acl> acls, Map<QuotaEntity, Map<QuotaType, Double>> quotas, List<String> notes, List<String> obstacles) {

    /** Reads the source; throws {@link SourceException}. */
    static AccessPlan of(SourceAccess source, LinkScope scope, SecurityImage here, SecurityMode mode) {
        List<String> notes = new ArrayList<>();
        List<String> obstacles = new ArrayList<>();
        List<Acl> acls = scope.copiesAcls() ? acls(source.acls(), here, notes, obstacles) : List.of();
        if (scope.copiesAcls() && mode == SecurityMode.OFF) {
            obstacles.add("This cluster runs with security=off, so it has no ACLs. Set security up by"
                    + " 'gokafka secure init', or copy no ACLs.");
        }
        Map<QuotaEntity, Map<QuotaType, Double>> quotas =
                scope.copiesQuotas() ? quotas(source.quotas(), here, notes) : Map.of();
        return new AccessPlan(obstacles.isEmpty() ? acls : List.of(), quotas, notes, obstacles);
    }

    private static List<Acl> acls(
            SourceAccess.Acls source, SecurityImage here, List<String> notes, List<String> obstacles) {
        Set<Acl> present = new HashSet<>(here.acls());
        List<Acl> missing = new ArrayList<>();
        List<String> denials = new ArrayList<>();
        List<String> grants = new ArrayList<>();
        source.foreign().forEach(acl -> (acl.denies() ? denials : grants).add(acl.description()));
        for (Acl acl : source.acls()) {
            if (!SecurityDecisions.isAllowed(acl)) {
                (acl.allows() ? grants : denials).add(acl.toString());
            } else if (present.add(acl)) {
                missing.add(acl);
            }
        }
        if (!grants.isEmpty()) {
            notes.add("ACLs of kinds that gokafka lacks are left out: " + Refusals.some(grants) + ".");
        }
        if (!denials.isEmpty()) {
            obstacles.add("No ACL is copied, because gokafka cannot express these denials: " + Refusals.some(denials)
                    + ". Remove the denials at the source, or write the ACLs here yourself.");
        }
        missing.sort(Comparator.comparing(Acl::allows));
        return missing;
    }

    private static Map<QuotaEntity, Map<QuotaType, Double>> quotas(
            SourceAccess.Quotas source, SecurityImage here, List<String> notes) {
        if (!source.foreign().isEmpty()) {
            notes.add("Quotas of kinds that gokafka lacks are left out: " + Refusals.some(source.foreign()) + ".");
        }
        Map<QuotaEntity, Map<QuotaType, Double>> changed = new HashMap<>(source.quotas());
        changed.entrySet()
                .removeIf(each -> here.quotas()
                        .getOrDefault(each.getKey(), Map.of())
                        .entrySet()
                        .containsAll(each.getValue().entrySet()));
        return changed;
    }
}
