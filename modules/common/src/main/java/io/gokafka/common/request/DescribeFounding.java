package io.gokafka.common.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.Copies;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Asks a broker whether it belongs to a cluster or is free to found one. Inter-broker only; a broker responds even while it is starting.
 */
public record DescribeFounding() implements InternalRequest<DescribeFounding.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * A broker with its data directory.
     *
     * @param id the broker's name
     * @param directory identifies the data directory
     * @param endpoints the advertised addresses, by name
     */
    public record Founder(BrokerId id, UUID directory, Map<String, HostPort> endpoints) {
        public Founder {
            endpoints = Copies.of(endpoints);
        }
    }

    /**
     * The broker's description of itself.
     *
     * @param broker the responding broker
     * @param clusterId the cluster that it belongs to
     * @param freeToken present while it is free to found a cluster. Two responses have the same token only if it was free for the whole
     *     time between them
     * @param listed the brokers that responded at its {@code join-addr}, sorted; empty until every address has responded
     * @param founders the brokers that found the cluster together, sorted; may be empty once they are in the cluster metadata
     * @param consensus the name of its consensus plugin
     * @param defaultStorage the default storage plugin of its cluster, or of the cluster that it would found
     * @param acceptsAnyConsensus whether it has no cluster yet, and would found one with whichever consensus plugin another founder needs
     */
    public record Result(
            Founder broker,
            Optional<String> clusterId,
            Optional<UUID> freeToken,
            List<BrokerId> listed,
            List<Founder> founders,
            Optional<String> consensus,
            Optional<String> defaultStorage,
            boolean acceptsAnyConsensus)
            implements InternalResponse {
        public Result {
            listed = List.copyOf(listed);
            founders = List.copyOf(founders);
        }
    }
}
