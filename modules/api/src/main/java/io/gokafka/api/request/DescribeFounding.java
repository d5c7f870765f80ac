package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Asks a broker whether it belongs to a cluster, or is free to found one. For brokers among themselves. A starting broker answers too. */
@Internal
public record DescribeFounding() implements Request<DescribeFounding.Result> {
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
     * What a broker says of itself.
     *
     * @param broker the broker that answers
     * @param clusterId the cluster that the broker belongs to
     * @param freeToken present while the broker is free to found a cluster. Two answers have the same token only if the broker was free
     *     all the time between them
     * @param listed the brokers that answered at the broker's {@code join-addr}, sorted; empty until all addresses have answered
     * @param founders the brokers that found the cluster together, sorted; may be empty once the cluster's metadata names them
     * @param consensus the name of the broker's consensus plugin; empty for earlier versions
     * @param defaultStorage the default storage plugin of the broker's cluster, or of the cluster that the broker would found; empty for earlier
     *     versions
     * @param acceptsAnyConsensus whether the broker has no cluster, and would found one with any consensus that another founder needs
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
            implements Response {
        public Result {
            listed = List.copyOf(listed);
            founders = List.copyOf(founders);
        }

        /** Of a broker that needs the consensus that it names. */
        public Result(
                Founder broker,
                Optional<String> clusterId,
                Optional<UUID> freeToken,
                List<BrokerId> listed,
                List<Founder> founders,
                Optional<String> consensus,
                Optional<String> defaultStorage) {
            this(broker, clusterId, freeToken, listed, founders, consensus, defaultStorage, false);
        }

        /** Of a broker that does not name a default storage. */
        public Result(
                Founder broker,
                Optional<String> clusterId,
                Optional<UUID> freeToken,
                List<BrokerId> listed,
                List<Founder> founders,
                Optional<String> consensus) {
            this(broker, clusterId, freeToken, listed, founders, consensus, Optional.empty());
        }

        /** Of a broker that does not name its consensus. */
        public Result(
                Founder broker,
                Optional<String> clusterId,
                Optional<UUID> freeToken,
                List<BrokerId> listed,
                List<Founder> founders) {
            this(broker, clusterId, freeToken, listed, founders, Optional.empty());
        }
    }
}
