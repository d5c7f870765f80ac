package io.gokafka.api;

import java.util.Map;
import java.util.Optional;

/**
 * A broker as the cluster knows it.
 *
 * @param id its name
 * @param number its number in this cluster, starting at 1, assigned when it first joins and never reused; used by protocols that need
 *     numeric node IDs
 * @param endpoints the advertised address of each of its listeners, keyed by transport name ({@code grpc}, {@code kafka}), plus
 *     {@code http} and {@code raft}; a transport's additional listeners have names such as {@code kafka.outside}
 * @param alive whether the responding broker could reach it at the time of the response; for clients, a starting broker is not alive until
 *     it serves requests
 * @param leaving whether it is being removed from the cluster; it is assigned no replicas until the removal completes or is abandoned
 * @param rack its rack or zone, if it has {@code broker-rack} set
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

    /** Endpoint name of the REST API for records and jobs. Only a broker with {@code rest-addr} has this endpoint. */
    public static final String REST = "rest";

    /** Endpoint name of the schema registry's REST API. Only a broker with {@code registry-addr} has this endpoint. */
    public static final String REGISTRY = "registry";

    public BrokerInfo {
        endpoints = Map.copyOf(endpoints);
    }

    /** Describes a broker that is not leaving. */
    public BrokerInfo(BrokerId id, int number, Map<String, HostPort> endpoints, boolean alive) {
        this(id, number, endpoints, alive, false, Optional.empty());
    }

    /** The advertised address of a listener. */
    public Optional<HostPort> endpoint(String transport) {
        return Optional.ofNullable(endpoints.get(transport));
    }
}
