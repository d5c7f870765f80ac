package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Asks a broker to send {@link ShareSourceSettings} to the sender's registered address. Inter-broker only.
 *
 * @param id identifies the settings in the link's metadata record
 * @param broker the sender
 */
@Internal
public record AskForSourceSettings(UUID id, BrokerId broker) implements Request<AskForSourceSettings.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The settings were sent, or this broker does not have them either. */
    public record Result() implements Response {}
}
