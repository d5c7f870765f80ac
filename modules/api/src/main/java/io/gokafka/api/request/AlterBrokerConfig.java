package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Changes settings of running brokers (KIP-226): the defaults of topics, and limits. All changes are made, or none. The changes are
 * committed to the metadata before the answer, and take effect within seconds.
 *
 * <p>Fails with {@code INVALID_REQUEST} for a name that {@link DescribeBrokerConfig} does not list, with {@code INVALID_CONFIG} for a wrong
 * value, with {@code UNKNOWN_BROKER}, and with {@code UNSUPPORTED} below feature level 12.
 *
 * @param broker empty for the whole cluster; a broker's own value overrides the cluster's value
 * @param changes by Kafka's names, such as {@code log.retention.ms}
 * @param replace whether every value that is not among the changes is removed
 * @param validateOnly only say whether it could be done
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

    /** The settings are changed, or could be. */
    public record Result() implements Response {}
}
