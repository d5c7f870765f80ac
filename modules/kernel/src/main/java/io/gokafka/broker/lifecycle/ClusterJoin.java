package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.datadir.DefaultStorageFile;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.lifecycle.ClusterEntry.Entered;
import io.gokafka.broker.metadata.control.Controller;
import io.gokafka.broker.peer.DirectCall;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.upgrade.VersionCheck;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeFounding.Founder;
import io.gokafka.common.request.JoinCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the identity of a broker with an empty disk, either by bootstrapping a cluster or from the response of the cluster it joins.
 *
 * <p>Threading: not thread-safe; blocks.
 */
final class ClusterJoin {
    private static final Duration ONE_TRY = Duration.ofSeconds(20);

    private final BrokerId self;
    private final StorageChoice storage;
    private final ConsensusChoice consensus;
    private final Founder broker;
    private final Optional<String> rack;
    private final ClientTransport connections;

    ClusterJoin(
            Founder broker,
            Optional<String> rack,
            StorageChoice storage,
            ConsensusChoice consensus,
            ClientTransport connections) {
        this.self = broker.id();
        this.storage = storage;
        this.consensus = consensus;
        this.broker = broker;
        this.rack = rack;
        this.connections = connections;
    }

    /** Bootstraps a single-broker cluster, which starts at the newest feature level even if the broker is set to hold the level. */
    Entered bootstrap() {
        String defaultStorage = storage.proposal();
        List<Founder> alone = List.of(broker);
        return new Entered(
                bootstrap(UUID.randomUUID().toString(), alone, defaultStorage),
                List.of(),
                defaultStorage,
                consensus.name());
    }

    /** The identity of one of the brokers that bootstrap a cluster. The founders vote on the metadata log from its first entry. */
    Identity bootstrap(String clusterId, List<Founder> founders, String defaultStorage) {
        List<BrokerId> voters =
                founders.stream().map(Founder::id).limit(Controller.MAX_VOTERS).toList();
        Map<BrokerId, HostPort> peers = founders.stream()
                .collect(Collectors.toMap(
                        Founder::id,
                        founder -> Objects.requireNonNull(founder.endpoints().get(BrokerInfo.RAFT))));
        return new Identity(
                clusterId, self, broker.directory(), storage.in(defaultStorage).storage(), voters, peers);
    }

    /**
     * Tries to join the cluster through one member.
     *
     * @throws ConfigException if the cluster rejects this broker
     * @throws RequestException if a retry may succeed
     */
    Entered through(HostPort member) throws InterruptedException {
        new VersionCheck(connections).checkBeforeJoin(member);
        try {
            return joinWithConsensusOf(member);
        } catch (RequestException e) {
            if (isWorthAnotherTry(e.code())) {
                throw e;
            }
            throw new ConfigException("cannot join the cluster at " + member + ": " + e.getMessage());
        }
    }

    private Entered joinWithConsensusOf(HostPort member) throws InterruptedException {
        Optional<String> ofCluster = consensusOf(member);
        String chosen = consensus.in(ofCluster);
        if (!ConsensusNames.match(chosen, ofCluster)) {
            throw new RequestException(
                    ErrorCode.CLUSTER_MISMATCH, ConsensusNames.refusal(self, Optional.of(chosen), ofCluster));
        }
        return join(member, chosen);
    }

    private Entered join(HostPort member, String plugin) throws InterruptedException {
        JoinCluster request = new JoinCluster(
                self,
                broker.directory(),
                broker.endpoints(),
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                rack,
                Optional.of(plugin));
        JoinCluster.Result joined = DirectCall.submit(connections, member, request, ONE_TRY);
        String defaultStorage = joined.defaultStorage().orElse(DefaultStorageFile.FALLBACK);
        return new Entered(identity(joined, defaultStorage), List.of(), defaultStorage, plugin);
    }

    private Optional<String> consensusOf(HostPort member) throws InterruptedException {
        DescribeFounding.Result answer = DirectCall.submit(connections, member, new DescribeFounding(), ONE_TRY);
        if (answer.clusterId().isEmpty()) { // its consensus is only a proposal
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "broker '" + answer.broker().id() + "' is not part of a cluster yet");
        }
        return answer.consensus();
    }

    /** The consensus plugin that this broker would bootstrap a cluster with, given the other listed brokers' responses. */
    String proposal(List<JoinAddresses.Reply> replies) {
        // Ignore proposals that were themselves adopted, or two founders could keep echoing one to each other.
        return consensus.among(others(replies)
                .filter(answer -> !answer.acceptsAnyConsensus())
                .map(DescribeFounding.Result::consensus)
                .toList());
    }

    boolean acceptsAnyConsensus() {
        return consensus.acceptsAny();
    }

    private Stream<DescribeFounding.Result> others(List<JoinAddresses.Reply> replies) {
        return replies.stream()
                .flatMap(reply -> reply.answer().stream())
                .filter(answer -> !answer.broker().directory().equals(broker.directory()));
    }

    /**
     * The consensus plugin for a late founder, which may have restarted with different settings since the cluster was bootstrapped.
     *
     * @throws ConfigException if the broker cannot use the cluster's plugin
     */
    String consensusIn(Optional<String> ofCluster) {
        String chosen = consensus.in(ofCluster);
        if (!ConsensusNames.match(chosen, ofCluster)) {
            throw new ConfigException(ConsensusNames.refusal(self, Optional.of(chosen), ofCluster));
        }
        return chosen;
    }

    /** Why a listed broker cannot bootstrap a cluster with this one, or empty if they all use this broker's consensus plugin. */
    Optional<String> otherConsensusAmong(List<JoinAddresses.Reply> replies) {
        String own = proposal(replies);
        return others(replies)
                .filter(answer -> !ConsensusNames.match(own, answer.consensus()))
                .findFirst()
                .map(answer -> "broker '" + answer.broker().id() + "' uses "
                        + ConsensusNames.explain(answer.consensus()) + ", but this broker uses "
                        + ConsensusNames.explain(Optional.of(own))
                        + ": set consensus to the same value on all brokers");
    }

    /** A change that fails because the metadata leader was lost reports {@code INTERNAL}, and a join is safe to retry. */
    private static boolean isWorthAnotherTry(ErrorCode code) {
        return code.isRetriable() || code == ErrorCode.INTERNAL;
    }

    private Identity identity(JoinCluster.Result joined, String defaultStorage) {
        Map<BrokerId, HostPort> peers = joined.brokers().stream()
                .filter(b -> b.endpoint(BrokerInfo.RAFT).isPresent())
                .collect(Collectors.toMap(
                        BrokerInfo::id, b -> b.endpoint(BrokerInfo.RAFT).orElseThrow()));
        // The cluster already exists. A broker that finds itself among the initial voters has lost its state, and must
        // not bootstrap the cluster again.
        return new Identity(
                joined.clusterId(),
                self,
                broker.directory(),
                storage.in(defaultStorage).storage(),
                joined.metadataVoters(),
                peers,
                true);
    }
}
