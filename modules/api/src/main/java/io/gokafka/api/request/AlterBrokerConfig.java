package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Changes topic defaults and limits on running brokers (KIP-226). The changes are committed atomically before the response, and take effect
 * within seconds.
 *
 * <p>Fails with {@code INVALID_REQUEST} for a name that {@link DescribeBrokerConfig} does not list, with {@code INVALID_CONFIG} for an
 * invalid value, or with {@code UNKNOWN_BROKER}.
 *
 * @param broker empty for the whole cluster; a per-broker value overrides the cluster's
 * @param changes the changes, using Kafka's names such as {@code log.retention.ms}
 * @param replace whether to remove every value that is not among the changes
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterBrokerConfig(
        Optional<BrokerId> broker, List<AlterTopicConfig.Change> changes, boolean replace, boolean validateOnly)
        implements Request<AlterBrokerConfig.Result> {
    public AlterBrokerConfig {
        changes = List.copyOf(changes);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The changes were applied, or passed validation. */
    public record Result() implements Response {}
}
