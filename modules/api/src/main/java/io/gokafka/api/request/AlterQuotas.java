package io.gokafka.api.request;

import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import java.util.List;
import java.util.Map;

/**
 * Changes the quotas of one entity. All changes are made, or none.
 *
 * @param entity whom they are for
 * @param set new limits, each more than 0
 * @param remove limits to take away
 * @param validateOnly only say whether it could be done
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

    /** They are changed, or could be. */
    public record Result() implements Response {}
}
