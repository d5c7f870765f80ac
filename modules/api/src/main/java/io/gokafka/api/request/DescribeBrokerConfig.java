package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Returns the settings that {@link AlterBrokerConfig} can change. Values whose source is {@link DescribeConfig.Source#BROKER} come from the
 * responding broker's configuration.
 *
 * @param broker empty for the values that apply to brokers without overrides
 */
public record DescribeBrokerConfig(Optional<BrokerId> broker) implements Request<DescribeBrokerConfig.Result> {
    @Override
    public Destination destination() {
        return broker.isPresent() ? new Destination.NamedBroker(broker.get()) : new Destination.AnyBroker();
    }

    /** The settings, sorted by name. */
    public record Result(List<DescribeConfig.Entry> entries) implements Response {
        public Result {
            entries = List.copyOf(entries);
        }
    }
}
