package io.gokafka.api;

import java.util.Map;
import java.util.Optional;

/**
 * A broker as the cluster knows it.
 *
 * @param id its name
 * @param number its number in this cluster, from 1, given at its first join and never reused; protocols that want
 *     numeric node ids use it
 * @param endpoints the advertised address of each of its listeners, by transport name ({@code grpc}, {@code kafka}), and
 *     {@code http} and {@code raft}; a transport's further listeners have names such as {@code kafka.outside}
 * @param alive whether the broker that answers could reach it when it answered; for clients, a starting broker is not alive before it serves
 * @param leaving whether it is being removed from the cluster: until that is done, or given up, it gets no replicas
 * @param rack the rack or zone that it stands in, if it has {@code broker-rack}
 */
public record BrokerInfo(
        BrokerId id,
        int number,
        Map<String, HostPort> endpoints,
        boolean alive,
        boolean leaving,
        Optional<String> rack) {
    /** Endpoint name of the replication listener. */
    public static final String RAFT = "raft";

    /** Endpoint name of the health and status listener. */
    public static final String HTTP = "http";

    /** Endpoint name of the schema registry's REST API. Only a broker with {@code registry-addr} has this endpoint. */
    public static final String REGISTRY = "registry";

    public BrokerInfo {
        endpoints = Map.copyOf(endpoints);
    }

    /** One without a rack. */
    public BrokerInfo(BrokerId id, int number, Map<String, HostPort> endpoints, boolean alive, boolean leaving) {
        this(id, number, endpoints, alive, leaving, Optional.empty());
    }

    /** One that stays. */
    public BrokerInfo(BrokerId id, int number, Map<String, HostPort> endpoints, boolean alive) {
        this(id, number, endpoints, alive, false);
    }

    /** The advertised address of a listener. */
    public Optional<HostPort> endpoint(String transport) {
        return Optional.ofNullable(endpoints.get(transport));
    }
}
