package io.gokafka.broker.upgrade;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.peer.DirectCall;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeFounding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Refuses to start next to a broker that this version cannot work with: one that is older than the previous release, or that serves at a
 * held level below {@link FeatureLevel#BASE}.
 *
 * <p>Only running brokers count. The level on the local disk does not, because it is stale on a broker that was down while it was raised.
 * A broker that does not respond is left to the {@link LevelGate}.
 *
 * <p>Threading: thread-safe; blocks.
 */
public record VersionCheck(ClientTransport connections) {
    private static final int BASE = FeatureLevel.BASE.number();

    /** What the releases at levels 18 and 19 offer while they hold the level, which does not tell them apart. */
    private static final int OFFER_WHILE_HELD = 11;

    private static final Metadata NO_TOPICS = new Metadata(List.of(), false, false);

    private static final String TOO_OLD =
            "is too old for a rolling upgrade to this version. Stop all brokers, then start them with this version";

    /**
     * Checks the members of this broker's cluster.
     *
     * @throws ConfigException with a message that says what to do
     */
    void checkMembers(String clusterId, Map<BrokerId, HostPort> members) throws InterruptedException {
        problems(clusterId, members)
                .forEach((broker, problem) ->
                        refuse("broker '" + broker + "' at " + members.get(broker) + " " + problem));
    }

    /** The running members that are older than the previous release, sorted by ID. */
    List<BrokerId> tooOld(String clusterId, Map<BrokerId, HostPort> members) throws InterruptedException {
        return problems(clusterId, members).entrySet().stream()
                .filter(found -> found.getValue().equals(TOO_OLD))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Asks all members in parallel. An address that now belongs to another cluster is ignored. */
    private Map<BrokerId, String> problems(String clusterId, Map<BrokerId, HostPort> members)
            throws InterruptedException {
        Map<BrokerId, String> problems = new TreeMap<>();
        Map<BrokerId, Future<Optional<String>>> checks = new TreeMap<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        members.forEach((broker, address) ->
                checks.put(broker, threads.submit(() -> problemAt(address, Optional.of(clusterId)))));
        try {
            for (var check : checks.entrySet()) {
                check.getValue().get().ifPresent(problem -> problems.put(check.getKey(), problem));
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot check the versions of the other brokers", e.getCause());
        } finally {
            threads.shutdownNow();
        }
        return problems;
    }

    /**
     * Checks the member through which a new broker is about to join.
     *
     * @throws ConfigException with a message that says what to do
     */
    public void checkBeforeJoin(HostPort member) throws InterruptedException {
        problemAt(member, Optional.empty()).ifPresent(problem -> refuse("the broker at " + member + " " + problem));
    }

    private static void refuse(String why) {
        throw new ConfigException(why + ". The data directory was not changed");
    }

    private Optional<String> problemAt(HostPort address, Optional<String> cluster) throws InterruptedException {
        try {
            Optional<String> problem = problemOf(ask(address, new DescribeBroker()));
            return problem.isPresent() && isOf(cluster, ask(address, NO_TOPICS).clusterId())
                    ? problem
                    : Optional.empty();
        } catch (RequestException e) {
            return e.code() == ErrorCode.UNAVAILABLE && isOldAndStarting(address, cluster)
                    ? Optional.of(TOO_OLD)
                    : Optional.empty();
        }
    }

    /** Judges a broker that accepts requests. One that is behind its own gate does not list the level in use as supported. Pure. */
    static Optional<String> problemOf(DescribeBroker.Result broker) {
        Feature level = broker.feature(Feature.LEVEL).orElse(null);
        if (level == null || level.newest() < BASE) {
            return Optional.of(TOO_OLD);
        }
        boolean servesBelowBase = level.oldest() <= level.used() && level.used() < BASE;
        return servesBelowBase && broker.feature(Feature.LEVEL_HOLD).isPresent()
                ? Optional.of(
                        "serves at feature level " + level.used()
                                + ", which hold-feature-level is holding, but this version needs level " + BASE
                                + ". Run 'gokafka brokers raise-level' first, or stop all brokers and start them with this version")
                : Optional.empty();
    }

    /**
     * A broker that waits for a majority does not describe itself, and would start serving as soon as this broker joined it. From the moment
     * it listens, the previous release responds to both {@link DescribeFounding} and {@link LevelOffer}.
     */
    private boolean isOldAndStarting(HostPort address, Optional<String> cluster) throws InterruptedException {
        try {
            // Asking again shows that the offer was not missing because the broker stopped.
            return isMember(address, cluster) && lacksOffer(address) && isMember(address, cluster);
        } catch (RequestException e) {
            return e.code() == ErrorCode.UNSUPPORTED;
        }
    }

    private boolean isMember(HostPort address, Optional<String> cluster) throws InterruptedException {
        return ask(address, new DescribeFounding())
                .clusterId()
                .filter(id -> isOf(cluster, id))
                .isPresent();
    }

    private boolean lacksOffer(HostPort address) throws InterruptedException {
        try {
            int level = LevelOffer.ask(connections, address).level();
            return level < BASE && level != OFFER_WHILE_HELD;
        } catch (RequestException e) {
            return e.code() == ErrorCode.UNSUPPORTED || e.code() == ErrorCode.UNAVAILABLE;
        }
    }

    /** @param reported either a full cluster ID or the part that clients see */
    private static boolean isOf(Optional<String> cluster, String reported) {
        return cluster.map(id -> id.equals(reported)
                        || ClusterGeneration.of(id).publicId().equals(reported))
                .orElse(true);
    }

    private <R extends Response> R ask(HostPort address, Request<R> request) throws InterruptedException {
        return DirectCall.submit(connections, address, request, LevelOffer.TIMEOUT);
    }
}
