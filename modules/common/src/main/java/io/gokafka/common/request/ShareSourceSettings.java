package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.Map;
import java.util.UUID;

/**
 * Sends a broker the settings for a link's source, which must not be stored in the metadata. Inter-broker only.
 *
 * @param id identifies the settings in the link's metadata record
 */
public record ShareSourceSettings(UUID id, Map<String, String> settings)
        implements InternalRequest<ShareSourceSettings.Result> {
    public ShareSourceSettings {
        settings = Map.copyOf(settings);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** Omits the settings, which contain secrets. */
    @Override
    public String toString() {
        return "ShareSourceSettings[" + id + "]";
    }

    /** The settings are on the broker's disk. */
    public record Result() implements InternalResponse {}
}
