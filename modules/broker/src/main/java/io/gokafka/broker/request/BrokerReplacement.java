package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeFounding;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.JoinCluster;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ReplacementDecisions;
import io.gokafka.broker.peer.Peers;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a broker with an empty disk take the place of the member with its name, once that member's process has stopped.
 *
 * <p>Threading: safe for use by several threads; blocks while it asks the member's address. For the metadata's leader.
 */
final class BrokerReplacement {
    private static final System.Logger LOG = System.getLogger(BrokerReplacement.class.getName());
    private static final Duration ONE_TRY = Duration.ofSeconds(1);

    /** A member at another address may only be restarting. It keeps its name for this long. */
    private static final Duration ABSENCE = Duration.ofSeconds(10);

    /** Between two requests that are further apart, the member may have run. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(8);

    /** By {@link System#nanoTime}: since when each request has found a member absent, and when the last request did. */
    private record Absence(long since, long last) {}

    private final ClusterMetadata metadata;
    private final ClusterDirectory directory;
    private final Peers peers;
    private final Map<BrokerId, Absence> absences = new ConcurrentHashMap<>();

    BrokerReplacement(KernelServices kernel) {
        this.metadata = kernel.metadata();
        this.directory = kernel.directory();
        this.peers = kernel.peers();
    }

    /** As {@link ClusterMetadata#join}. Throws {@link RequestException} while a member with the same name may still run. */
    CompletableFuture<Long> join(JoinCluster request) {
        BrokerRegistered member =
                ReplacementDecisions.replaced(metadata.image(), request).orElse(null);
        if (member == null) {
            return metadata.join(request);
        }
        checkStopped(member, request);
        return metadata.replace(request, member.directory()).thenApply(index -> {
            absences.remove(member.id());
            LOG.log(
                    Level.WARNING,
                    "broker {0} has returned with an empty disk. Its replicas are copied again, and its old data"
                            + " directory is fenced",
                    member.id());
            return index;
        });
    }

    private void checkStopped(BrokerRegistered member, JoinCluster request) {
        BrokerId id = member.id();
        Optional<UUID> atAddress = directoryAtAddressOf(id);
        if (atAddress.equals(Optional.of(member.directory()))) {
            absences.remove(id);
            throw new RequestException(
                    ErrorCode.BROKER_ID_TAKEN,
                    "broker id '" + id + "' belongs to the cluster already, and that broker runs at "
                            + member.endpoints().get(peers.transport()) + ". Use another id, or stop that broker");
        }
        if (directory.broker(id).filter(BrokerInfo::alive).isPresent()) {
            absences.remove(id);
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "another process is still connected to the cluster as broker '" + id + "'");
        }
        boolean hasTakenItsAddress = atAddress.equals(Optional.of(request.directory()));
        if (!hasTakenItsAddress && !isAbsentLongEnough(id)) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "broker '" + id + "' had another address, and is replaced when it has been absent for "
                            + ABSENCE.toSeconds() + " s");
        }
    }

    private boolean isAbsentLongEnough(BrokerId id) {
        long now = System.nanoTime();
        Absence absence = absences.merge(
                id,
                new Absence(now, now),
                (old, fresh) -> now - old.last() > LONGEST_GAP.toNanos() ? fresh : new Absence(old.since(), now));
        return now - absence.since() >= ABSENCE.toNanos();
    }

    /** The data directory of the process that answers at a member's address. */
    private Optional<UUID> directoryAtAddressOf(BrokerId member) {
        try {
            return Optional.of(
                    peers.ask(member, new DescribeFounding(), ONE_TRY).broker().directory());
        } catch (RequestException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down; ask another one");
        }
    }
}
