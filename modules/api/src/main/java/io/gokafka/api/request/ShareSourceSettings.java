package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.Map;
import java.util.UUID;

/**
 * Brokers among themselves: gives a broker the settings of a link's source, which the metadata must not hold.
 *
 * @param id the name of the settings in the link's record
 */
@Internal
public record ShareSourceSettings(UUID id, Map<String, String> settings)
        implements Request<ShareSourceSettings.Result> {
    public ShareSourceSettings {
        settings = Map.copyOf(settings);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** Without the settings, which hold secrets. */
    @Override
    public String toString() {
        return "ShareSourceSettings[" + id + "]";
    }

    /** The settings are on the broker's disk. */
    public record Result() implements Response {}
}
