package io.gokafka.common.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.UUID;

/**
 * Asks a broker to send {@link ShareSourceSettings} to the sender's registered address. Inter-broker only.
 *
 * @param id identifies the settings in the link's metadata record
 * @param broker the sender
 */
public record AskForSourceSettings(UUID id, BrokerId broker) implements InternalRequest<AskForSourceSettings.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The settings were sent, or this broker does not have them either. */
    public record Result() implements InternalResponse {}
}
