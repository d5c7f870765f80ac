package io.gokafka.api.source;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ACLs, quotas and users of a {@link Source}. */
public interface SourceAccess {
    /** All ACLs; none when the source has no authorizer. */
    Acls acls();

    /**
     * For the time in which {@link #acls} has no answer, because the source's brokers disagree: the allowing ACLs that each broker tells, and the
     * denials that any broker tells. A link only takes rights away by this list. Empty, as by default, when the source has no such list.
     */
    default Optional<List<Acl>> strictestAcls() {
        return Optional.empty();
    }

    /** All quotas. */
    Quotas quotas();

    /** The names of the users that have a SCRAM password, sorted. No source tells the passwords. */
    List<String> users();

    /** What each broker demands of its clients, by the broker's name. None, as by default, when the source cannot tell. */
    default Map<String, Outcome<SourceBroker>> brokers() {
        return Map.of();
    }

    /**
     * The ACLs.
     *
     * @param acls the ACLs that gokafka can express
     * @param foreign those of kinds that gokafka lacks
     */
    record Acls(List<Acl> acls, List<ForeignAcl> foreign) {
        public Acls {
            acls = List.copyOf(acls);
            foreign = List.copyOf(foreign);
        }
    }

    /**
     * An ACL of a kind that gokafka lacks.
     *
     * @param description for people
     * @param denies whether leaving the ACL out can allow here what the source denies
     */
    record ForeignAcl(String description, boolean denies) {}

    /**
     * The quotas.
     *
     * @param quotas the quotas that gokafka can express
     * @param foreign descriptions of the others, for people
     */
    record Quotas(Map<QuotaEntity, Map<QuotaType, Double>> quotas, List<String> foreign) {
        public Quotas {
            quotas = Map.copyOf(quotas);
            foreign = List.copyOf(foreign);
        }
    }
}
