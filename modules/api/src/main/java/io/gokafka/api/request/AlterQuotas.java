package io.gokafka.api.request;

import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import java.util.List;
import java.util.Map;

/**
 * Changes the quotas of one entity. The changes are applied atomically.
 *
 * @param entity the entity that the quotas apply to
 * @param set the limits to set, each greater than 0
 * @param remove the limits to remove
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterQuotas(QuotaEntity entity, Map<QuotaType, Double> set, List<QuotaType> remove, boolean validateOnly)
        implements Request<AlterQuotas.Result> {
    public AlterQuotas {
        set = Map.copyOf(set);
        remove = List.copyOf(remove);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The changes were applied, or passed validation. */
    public record Result() implements Response {}
}
