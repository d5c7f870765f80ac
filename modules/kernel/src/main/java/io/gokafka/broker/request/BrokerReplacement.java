package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.identity.AdmissionRules;
import io.gokafka.broker.identity.Applicant;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.metadata.decision.ReplacementDecisions;
import io.gokafka.broker.peer.Peers;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.JoinCluster;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a broker with an empty disk or a new address replace the member of the same name, once that member's process has stopped.
 *
 * <p>Threading: thread-safe; blocks while probing the member's address. Runs on the metadata leader.
 */
final class BrokerReplacement {
    private static final System.Logger LOG = System.getLogger(BrokerReplacement.class.getName());
    private static final Duration ONE_TRY = Duration.ofSeconds(1);

    /** If two requests are further apart than this, the member may have been running in between. */
    private static final Duration MAX_GAP = Duration.ofSeconds(8);

    /** The first and last of the consecutive requests that found a member absent, as {@link System#nanoTime} values. */
    private record Absence(long since, long last) {}

    private final ClusterMetadata metadata;
    private final ClusterDirectory directory;
    private final Peers peers;
    private final boolean canRecover;
    private final Majorities majorities;
    private final Map<BrokerId, Absence> absences = new ConcurrentHashMap<>();

    BrokerReplacement(KernelServices kernel, boolean canRecover) {
        this.canRecover = canRecover;
        this.metadata = kernel.metadata();
        this.directory = kernel.directory();
        this.peers = kernel.peers();
        this.majorities = new Majorities(metadata, peers);
    }

    /**
     * Like {@link ClusterMetadata#join}, but throws {@link RequestException} for as long as the {@link AdmissionRules} reject the broker.
     */
    CompletableFuture<Long> join(JoinCluster request) {
        try {
            ClusterImage image = metadata.image();
            Optional<BrokerRegistered> replaced = ReplacementDecisions.replaced(image, request);
            if (replaced.isPresent()) {
                return replace(replaced.get(), request);
            }
            BrokerRegistered member = image.broker(request.id()).orElse(null);
            if (member != null
                    && member.directory().equals(request.directory())
                    && !member.endpoints().equals(request.endpoints())) {
                Optional<DescribeFounding.Founder> other =
                        processAt(member).filter(found -> !found.endpoints().equals(request.endpoints()));
                check(new Applicant.Successor(member.id(), runsAt(member, other), false, false, List.of(), canRecover));
            }
            return metadata.join(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down; try another broker");
        }
    }

    private CompletableFuture<Long> replace(BrokerRegistered member, JoinCluster request) throws InterruptedException {
        checkStopped(member, request);
        ReplacementDecisions.refuseLossOfOnlyReplicas(metadata.image(), member.id());
        check(new Applicant.Successor(
                member.id(), Optional.empty(), false, false, majorities.needing(member.id()), canRecover));
        // The leaders may have taken seconds to respond, and the operator may have restored the volume since.
        checkStopped(member, request);
        return metadata.replace(request, member.directory()).thenApply(index -> {
            absences.remove(member.id());
            LOG.log(
                    Level.WARNING,
                    "Broker {0} came back with an empty disk. Its partitions will be re-replicated, and its old data"
                            + " directory is fenced",
                    member.id());
            return index;
        });
    }

    private void checkStopped(BrokerRegistered member, JoinCluster request) throws InterruptedException {
        Optional<DescribeFounding.Founder> atAddress = processAt(member);
        Optional<HostPort> runsAt = runsAt(member, atAddress);
        boolean isConnected = directory.alive().contains(member.id());
        if (runsAt.isPresent() || isConnected) {
            absences.remove(member.id());
        }
        boolean hasTakenItsAddress = atAddress
                .filter(found -> found.directory().equals(request.directory()))
                .isPresent();
        check(new Applicant.Successor(
                member.id(),
                runsAt,
                isConnected,
                !hasTakenItsAddress && !isAbsentLongEnough(member.id()),
                List.of(),
                canRecover));
    }

    private static void check(Applicant.Successor successor) {
        AdmissionRules.decide(successor).ifPresent(objection -> {
            throw new RequestException(
                    objection.isFinal() ? ErrorCode.BROKER_ID_TAKEN : ErrorCode.UNAVAILABLE, objection.message());
        });
    }

    private Optional<HostPort> runsAt(BrokerRegistered member, Optional<DescribeFounding.Founder> atAddress) {
        return atAddress
                .filter(found -> found.directory().equals(member.directory()))
                .map(_ -> member.endpoints().get(peers.transport()));
    }

    private boolean isAbsentLongEnough(BrokerId id) {
        long now = System.nanoTime();
        Absence absence = absences.merge(
                id,
                new Absence(now, now),
                (old, fresh) -> now - old.last() > MAX_GAP.toNanos() ? fresh : new Absence(old.since(), now));
        return now - absence.since() >= AdmissionRules.ABSENCE.toNanos();
    }

    /** The process that responds at a member's address. */
    private Optional<DescribeFounding.Founder> processAt(BrokerRegistered member) throws InterruptedException {
        try {
            return Optional.of(
                    peers.ask(member.id(), new DescribeFounding(), ONE_TRY).broker());
        } catch (RequestException e) {
            return Optional.empty();
        }
    }
}
