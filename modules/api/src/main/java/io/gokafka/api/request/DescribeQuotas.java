package io.gokafka.api.request;

import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import java.util.Map;

/** Lists all quotas. */
public record DescribeQuotas() implements Request<DescribeQuotas.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The limits of each entity that has any. */
    public record Result(Map<QuotaEntity, Map<QuotaType, Double>> quotas) implements Response {
        public Result {
            quotas = Map.copyOf(quotas);
        }
    }
}
