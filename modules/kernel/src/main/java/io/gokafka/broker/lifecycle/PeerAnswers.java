package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.DefaultStorageFile;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.common.request.ContactBroker;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeFounding.Founder;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Responds to other brokers as soon as this broker is listening, telling them whether it has a cluster and whether it is free to bootstrap
 * one.
 *
 * <p>Threading: thread-safe. No method blocks.
 */
final class PeerAnswers {
    private static final System.Logger LOG = System.getLogger(PeerAnswers.class.getName());

    private final BrokerId id;
    private String consensus;
    private boolean acceptsAnyConsensus;
    private Optional<OwnProcess> process = Optional.empty();
    private List<HostPort> claimants = List.of();
    private @Nullable Founder self;
    private Optional<String> clusterId = Optional.empty();
    private Optional<UUID> freeToken = Optional.empty();
    private List<BrokerId> listed = List.of();
    private List<Founder> founders = List.of();
    private List<UUID> fenced = List.of();
    private Optional<ContactBroker> invitation = Optional.empty();
    private String defaultStorage = DefaultStorageFile.FALLBACK;
    private boolean hasWarned;

    PeerAnswers(BrokerId id, String consensus) {
        this.consensus = consensus;
        this.id = id;
    }

    void addTo(RequestRouter router) {
        router.addEarly(DescribeFounding.class, (_, _) -> CompletableFuture.completedFuture(describe()));
        router.addEarly(ContactBroker.class, (request, _) -> CompletableFuture.completedFuture(contact(request)));
    }

    /** Sets the broker's addresses. Until then, both requests are rejected. */
    synchronized void listening(Founder broker) {
        self = broker;
    }

    /**
     * Marks the broker as a member of a cluster, once that has been stored.
     *
     * @param ofCluster the founders, so that a late founder takes part as one and can vote immediately
     */
    synchronized void member(String cluster, List<Founder> ofCluster) {
        clusterId = Optional.of(cluster);
        founders = List.copyOf(ofCluster);
        freeToken = Optional.empty();
    }

    /** Marks the broker as free to bootstrap a cluster, unless a cluster has invited it. */
    synchronized void free() {
        if (freeToken.isEmpty() && invitation.isEmpty()) {
            freeToken = Optional.of(UUID.randomUUID());
        }
    }

    /** Must be called before any request whose response may make this broker a member. Returns whether the broker was free. */
    synchronized boolean withdraw() {
        boolean wasFree = freeToken.isPresent();
        freeToken = Optional.empty();
        return wasFree;
    }

    /**
     * Sets the cluster's default storage engine; call before {@link #member}. Until then, the name is this broker's proposal as a founder.
     */
    synchronized void defaultStorage(String storage) {
        defaultStorage = storage;
    }

    synchronized String defaultStorage() {
        return defaultStorage;
    }

    /** Sets the cluster's consensus plugin; call before {@link #member}. */
    synchronized void consensus(String name) {
        proposeConsensus(name, false);
    }

    /** Sets the consensus plugin that this broker would bootstrap a cluster with. */
    synchronized void proposeConsensus(String name, boolean acceptsAny) {
        consensus = name;
        acceptsAnyConsensus = acceptsAny;
    }

    synchronized void listed(List<BrokerId> brokers) {
        listed = List.copyOf(brokers);
    }

    /** The latest call received, while this broker had no cluster, from a cluster that lists its ID as a member. */
    synchronized Optional<ContactBroker> invitation() {
        return invitation;
    }

    /** Sets the data directories that this broker's cluster has replaced. */
    synchronized void fenced(List<UUID> directories) {
        fenced = List.copyOf(directories);
    }

    synchronized List<UUID> fenced() {
        return fenced;
    }

    /** Sets the process to report on in responses, now that it has a cluster. */
    synchronized void reportsBy(OwnProcess own) {
        process = Optional.of(own);
    }

    /**
     * Returns and clears the addresses from the last call that challenged this process. The call proves nothing, so query them to verify
     * it.
     */
    synchronized List<HostPort> takeClaimants() {
        List<HostPort> taken = claimants;
        claimants = List.of();
        return taken;
    }

    synchronized DescribeFounding.Result describe() {
        return new DescribeFounding.Result(
                self(),
                clusterId,
                freeToken,
                listed,
                founders,
                Optional.of(consensus),
                Optional.of(defaultStorage),
                acceptsAnyConsensus);
    }

    synchronized ContactBroker.Result contact(ContactBroker request) {
        Optional<String> own = note(request);
        if (process.filter(member -> member.isChallengedBy(request)).isPresent()) {
            claimants = request.joinAddresses();
        }
        boolean isOfSameCluster = own.equals(Optional.of(request.clusterId()));
        return new ContactBroker.Result(
                own, isOfSameCluster ? fenced() : List.of(), process.map(member -> member.report(request)));
    }

    private synchronized Optional<String> note(ContactBroker request) {
        if (!request.id().equals(self().id())) {
            return clusterId; // this broker has taken over the address of the member being called
        }
        if (request.caller().equals(Optional.of(id))) {
            return clusterId; // a query, not an invitation
        }
        if (clusterId.isEmpty()) {
            invitation = Optional.of(request);
            freeToken = Optional.empty();
        } else if (!clusterId.get().equals(request.clusterId())
                && !ClusterGeneration.isRecoveryBetween(clusterId.get(), request.clusterId())) {

            LOG.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "This broker belongs to cluster {0}, but cluster {1} expects its member {2} at this address. The"
                            + " two clusters share no data. Either this broker or the brokers at {3} are probably running"
                            + " without their volumes: stop them and mount the volumes",
                    clusterId.get(),
                    request.clusterId(),
                    id,
                    request.joinAddresses());
            hasWarned = true;
        }
        return clusterId;
    }

    private synchronized Founder self() {
        if (self == null) {
            throw new RequestException(ErrorCode.UNAVAILABLE, RequestRouter.STARTING);
        }
        return self;
    }
}
