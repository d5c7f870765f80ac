package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Brokers among themselves: asks a broker to send {@link ShareSourceSettings} to the sender's registered address.
 *
 * @param id the name of the settings in the link's record
 * @param broker the sender
 */
@Internal
public record AskForSourceSettings(UUID id, BrokerId broker) implements Request<AskForSourceSettings.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The settings were sent, or the broker lacks them too. */
    public record Result() implements Response {}
}
