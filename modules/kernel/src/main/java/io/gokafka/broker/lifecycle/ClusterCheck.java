package io.gokafka.broker.lifecycle;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Tls;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.http.HttpBootstrap;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Detects when the only broker of a cluster is told to join a different one, typically because it was first started without a join address.
 * Otherwise it would carry on as its own cluster, and nobody would notice. A broker that has peers starts regardless, because then the
 * address may be at fault, for example if the broker there lost its disk and bootstrapped a new cluster.
 *
 * <p>A member needs no response in order to start. Calls to brokers that are down or still starting, as all are in a full cluster restart,
 * fail immediately, and an unresponsive broker is only waited for briefly. No response does not prove that the address is in the same
 * cluster, so a warning is logged.
 *
 * <p>Threading: not thread-safe; blocks.
 */
final class ClusterCheck {
    private static final System.Logger LOG = System.getLogger(ClusterCheck.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Metadata OF_NO_TOPIC = new Metadata(List.of(), false, false);

    private final String transport;
    private final ClientTransport connections;
    private final Optional<Tls> tls;

    ClusterCheck(String transport, ClientTransport connections, Optional<Tls> tls) {
        this.tls = tls;
        this.transport = transport;
        this.connections = connections;
    }

    /**
     * Queries all addresses in parallel.
     *
     * @param addresses HTTP or transport addresses
     * @throws ConfigException if one of them belongs to a different cluster than the data directory
     */
    void check(Identity known, Path dataDirectory, List<HostPort> addresses) throws InterruptedException {
        if (addresses.isEmpty()) {
            return;
        }
        List<Callable<Optional<String>>> questions = addresses.stream()
                .<Callable<Optional<String>>>map(address -> () -> clusterOf(address))
                .toList();
        ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<Optional<String>>> answers =
                    asking.invokeAll(questions, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            for (int i = 0; i < addresses.size(); i++) {
                refuseOther(known, dataDirectory, addresses.get(i), answers.get(i));
            }
        } finally {
            asking.shutdownNow();
        }
    }

    private static void refuseOther(
            Identity known, Path dataDirectory, HostPort address, Future<Optional<String>> answer) {
        if (answer.state() != Future.State.SUCCESS) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "join-addr " + address
                            + " did not respond, so its cluster is unknown. This broker stays in its current cluster "
                            + known.clusterId() + ". To join another cluster, start it with an empty --data-dir");
            return;
        }
        answer.resultNow().filter(cluster -> !cluster.equals(known.clusterId())).ifPresent(cluster -> {
            throw new ConfigException(
                    "data directory " + dataDirectory.toAbsolutePath().normalize() + " belongs to cluster "
                            + known.clusterId() + ", but join-addr " + address + " belongs to cluster " + cluster
                            + ": to join that cluster, use an empty --data-dir (no data is carried over); to stay in the current one,"
                            + " omit --join-addr or point it at a member");
        });
    }

    private List<HostPort> targets(HostPort address) throws InterruptedException, SocketTimeoutException {
        try {
            return HttpBootstrap.ask(address, transport, tls).orElse(List.of(address));
        } catch (ConnectException _) {
            return List.of(address); // a transport need not use TCP
        }
    }

    /** The ID of the cluster at an address, or empty if no broker there can tell. */
    private Optional<String> clusterOf(HostPort address) throws InterruptedException, SocketTimeoutException {
        for (HostPort target : targets(address)) {
            try {
                return Optional.of(connections
                        .broker(target)
                        .submit(OF_NO_TOPIC, RequestContext.LOCAL)
                        .get()
                        .clusterId());
            } catch (ExecutionException e) {
                // down or still starting; try the next one
            }
        }
        return Optional.empty();
    }
}
