package io.gokafka.broker.http;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Security;
import java.time.Duration;

/** The kind of traffic that a port is sized for. Each port has its own connections, threads and memory. Immutable. */
public final class HttpProfile {
    /** Browsers, probes and occasional API calls. */
    public static final HttpProfile TOOLS = new HttpProfile(false, 0);

    private final boolean isForApplications;
    private final int connections;

    private HttpProfile(boolean isForApplications, int connections) {
        this.isForApplications = isForApplications;
        this.connections = connections;
    }

    /**
     * Applications, which keep their connections and may wait on them.
     *
     * @param connections the maximum number of user connections, 1 or more
     */
    public static HttpProfile applications(int connections) {
        return new HttpProfile(true, connections);
    }

    int connections() {
        return isForApplications ? connections : HttpLimits.toolConnections();
    }

    /** Beyond this many connections, each is closed after its response, so that idle ones cannot lock out a request. */
    int keptConnections(int limit) {
        return isForApplications ? limit - Math.ceilDiv(limit, 8) : limit / 2;
    }

    /** Load balancers commonly keep a connection for 60 s, and fail a request if the server closes it first. */
    Duration keepAlive() {
        return isForApplications ? HttpLimits.KEEP_ALIVE_TIME.multipliedBy(2) : HttpLimits.KEEP_ALIVE_TIME;
    }

    /** Health probes share their IP address with other clients, so only applications have a limit per address. */
    AddressLimit byAddress(Security security) {
        return isForApplications ? security.connections() : AddressLimit.NONE;
    }

    /** How long a shutdown waits for the responses in progress. */
    Duration drainTime() {
        return isForApplications ? HttpLimits.TRANSFER_TIME : Duration.ZERO;
    }

    /** The threads that parse requests and decrypt them. */
    int workerThreads() {
        return isForApplications ? Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 8) : 2;
    }
}
