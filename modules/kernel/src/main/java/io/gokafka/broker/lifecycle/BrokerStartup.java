package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.FileErrors;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.request.DescribeFounding;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Security;
import io.gokafka.api.security.ThrottledRequests;
import io.gokafka.api.security.Tls;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.api.transport.TransportException;
import io.gokafka.api.transport.TransportProvider;
import io.gokafka.broker.clock.ClusterClock;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.FoundingWait;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.config.IntegrityKeys;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.DefaultStorageFile;
import io.gokafka.broker.datadir.FencedFile;
import io.gokafka.broker.datadir.FoundersFile;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.http.HttpHandler;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.http.HttpServer;
import io.gokafka.broker.http.KnownHosts;
import io.gokafka.broker.http.StatusHandler;
import io.gokafka.broker.identity.DiskProgress;
import io.gokafka.broker.offline.Folders;
import io.gokafka.broker.offline.FormatConversion;
import io.gokafka.broker.offline.StoredAddresses;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.request.TopicIndex;
import io.gokafka.broker.security.BrokerSecurity;
import io.gokafka.broker.security.OpenPorts;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts a broker. The steps, in order, are:
 * <ol>
 *   <li>configuration, plugins and features;
 *   <li>the data directory lock;
 *   <li>listeners, so that an address in use fails startup before anything is changed (they reject requests until the end);
 *   <li>the cluster identity, joining or bootstrapping a cluster if necessary ({@link ClusterEntry});
 *   <li>the {@link IdentityGuard} of this process;
 *   <li>storage and consensus;
 *   <li>the core ({@link BrokerCore}).
 * </ol>
 */
public final class BrokerStartup {
    private static final System.Logger LOG = System.getLogger(BrokerStartup.class.getName());

    private final BrokerConfig config;
    private final String version;
    private final List<BrokerFeature> features;
    private final PeerAnswers answers;
    private final Closer parts = new Closer();
    private final ClusterClock clock = new ClusterClock(InstantSource.system(), System::nanoTime);
    private final RequestRouter router = new RequestRouter();
    private final TopicIndex topics = new TopicIndex();
    private final Map<String, HostPort> endpoints = new LinkedHashMap<>();
    private final List<Transport> transports = new ArrayList<>();
    private LoadedPlugins plugins;
    private long createdAt;
    private @Nullable OwnProcess own;

    private BrokerStartup(LoadedPlugins plugins, List<BrokerFeature> features, String version) {
        this.plugins = plugins;
        this.config = BrokerConfig.from(plugins.settings());
        this.answers = new PeerAnswers(config.id(), plugins.consensus().name());
        this.version = version;
        this.features = features;
    }

    /**
     * Starts a broker.
     *
     * @param features what the broker does in addition to storing records, in installation order
     * @throws ConfigException as documented for {@code Broker.start}
     */
    public static RunningBroker start(
            LoadedConfig config, PluginLookup plugins, List<BrokerFeature> features, String version) {
        BrokerStartup startup = new BrokerStartup(LoadedPlugins.load(config, plugins, features), features, version);
        try {
            return startup.start();
        } catch (TransportException | ConsensusException e) {
            startup.parts.close();
            throw new ConfigException(String.valueOf(e.getMessage())); // failed to bind an address
        } catch (InterruptedException e) {
            startup.parts.close();
            Thread.currentThread().interrupt();
            throw new ConfigException("startup was interrupted");
        } catch (RuntimeException | Error e) {
            startup.parts.close();
            throw e;
        }
    }

    private RunningBroker start() throws InterruptedException {
        BrokerId self = config.id();
        DataDirectory directory = parts.add("data directory", DataDirectory.open(config.dataDirectory(), self));
        createdAt = directory.identity().isPresent() ? 0 : System.currentTimeMillis();
        IdentityGuard.checkStored(directory.path());
        if (directory.identity().isPresent()) {
            ConsensusFile.claim(directory, plugins.consensus().name());
        }
        StorageChoice choice = plugins.storages().choose(directory);
        answers.defaultStorage(
                directory.identity().isPresent() ? DefaultStorageFile.read(directory) : choice.proposal(holdsLevel()));
        StatusView status = new StatusView(self);
        BrokerSecurity security =
                parts.add("security", new BrokerSecurity(plugins.settings(), router::isOpen, InstantSource.system()));
        features.forEach(feature -> feature.addRules(security.featureRules()));
        FeatureList instances = FeatureList.create(features, plugins.settings(), topics);
        directory.identity().ifPresent(known -> announce(directory, known));
        answers.addTo(router);
        router.addEarly(FoundingLevel.KIND, (_, _) -> FoundingLevel.Offer.of(self, holdsLevel()));
        router.addEarly(DescribeClock.KIND, (_, _) -> clock.describe(self));
        FormerPeers formerPeers = parts.add("former peers", formerPeers(directory, security.ports()));
        listen(status, security, instances);
        BrokerInfo info = new BrokerInfo(self, 0, endpoints, true);
        status.listening(info);
        answers.listening(new DescribeFounding.Founder(self, directory.directoryId(), endpoints));
        ClientTransport connections = parts.add("connections", plugins.connect(security.toPeers()));
        Identity identity = identity(directory, choice, connections, security.toPeers(), formerPeers);
        RunningBroker running = new RunningBroker(info, config.dataDirectory(), parts, router);
        MemberCalls calls = new MemberCalls(process(directory, identity), connections);
        IdentityGuard identityGuard = new IdentityGuard(directory, config, calls, answers, running);
        identityGuard.await();
        OtherCopy otherCopy = new LeaderElsewhere(calls, config.joinAddresses(), status);
        Storage storage = openStorage(directory, choice.in(answers.defaultStorage()), calls, otherCopy, status);
        beginHistory(directory, identity, storage);
        Consensus started = startConsensus(identity, security.ports());
        Consensus consensus = parts.add("consensus", instances.watch(started));
        plugins.consensuses().warnOfGaps(plugins.consensus().name(), started);

        BrokerBase base = new BrokerBase(
                config,
                plugins,
                directory,
                identityGuard,
                consensus,
                transports,
                router,
                topics,
                security,
                clock,
                answers,
                status,
                running);
        BrokerCore core = new BrokerCore(base, storage, otherCopy);
        parts.add("core", core);
        store(directory, identity); // deferred for a new cluster, so that a failed startup creates none
        directory.forgetId();
        announce(directory, identity);
        try {
            core.start(endpoints, instances, version);
        } finally {
            running.startEnded();
        }
        LOG.log(Level.INFO, "Started broker {0} in cluster {1}: {2}", self, identity.clusterId(), endpoints);
        return running;
    }

    private boolean holdsLevel() {
        return plugins.settings().get(IdentityKeys.HOLD_FEATURE_LEVEL);
    }

    private Storage openStorage(
            DataDirectory directory, StorageChoice choice, MemberCalls calls, OtherCopy otherCopy, StatusView status)
            throws InterruptedException {
        Identity identity = calls.own().identity();
        StorageProvider provider = plugins.storages().announce(choice);
        StorageUse use = new StorageUse(config.durability() == Durability.SYNC);
        deleteUnlessFounded(directory);
        FormatConversion.run(
                provider, context(directory.storageFolder(), identity), why -> status.waitsForRepair(Optional.of(why)));
        status.waitsForRepair(Optional.empty());
        Storage storage = parts.add(
                "storage",
                new StorageRepair(directory, identity, otherCopy, Clock.systemUTC())
                        .open(folder -> provider.open(context(folder, identity), use)));

        return storage;
    }

    /**
     * If startup fails before bootstrapping a cluster, deletes the storage directory it created. The next startup may use another engine.
     */
    private void deleteUnlessFounded(DataDirectory directory) {
        Path folder = directory.path().resolve(Identity.FIRST_FOLDER);
        if (directory.identity().isEmpty() && Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
            parts.add("unused storage", () -> {
                if (directory.identity().isEmpty() && Files.exists(folder)) {
                    Folders.delete(folder);
                }
            });
        }
    }

    private StorageContext context(Path folder, Identity identity) {
        return new StorageContext(
                folder, plugins.settingsWith(identity.storage()).settings(), Clock.systemUTC());
    }

    private void store(DataDirectory directory, Identity identity) {
        DefaultStorageFile.write(directory, answers.defaultStorage());
        directory.store(identity);
    }

    private void listen(StatusView status, BrokerSecurity security, FeatureList instances) {
        Requests guarded = instances.watch(security.guard(router, topics));
        OpenPorts open = security.openPorts();
        StatusHandler routes = new StatusHandler(status, security.ports(), KnownHosts.of(plugins.settings()));
        HttpServer http =
                parts.add("status server", HttpServer.start(config.listeners().http(), routes, security.ports()));

        for (TransportProvider provider : plugins.transports()) {
            TransportContext context = new TransportContext(
                    guarded,
                    plugins.settings(),
                    config.limits().maxRequestBytes(),
                    topics,
                    instances.watch(provider.name(), security.ports()),
                    clock);
            Transport transport = parts.add("transport " + provider.name(), provider.start(context));
            endpoints.put(provider.name(), transport.advertisedAddress());
            transport.namedListeners().forEach((name, address) -> endpoints.put(provider.name() + "." + name, address));
            transport.plainAddresses().forEach(address -> open.add(provider.name(), address));
            security.addKafkaProtocols(transport.kafkaProtocols());
            transports.add(transport);
        }
        transports.forEach(transport -> transport.offerForeignConnectionsTo(
                connection -> transports.stream().anyMatch(other -> other.adopt(connection))));
        HostPort httpAdvertised = config.listeners().httpAdvertised(http.boundAddress());
        instances.ports().forEach(port -> listen(port, guarded, security, httpAdvertised.host()));
        if (!security.ports().isRequired()) {
            open.add(BrokerInfo.HTTP, http.boundAddress());
            open.add(BrokerInfo.RAFT, config.listeners().raft());
        }
        open.judge(security.ports().mode());
        endpoints.put(BrokerInfo.HTTP, httpAdvertised);
        endpoints.put(BrokerInfo.RAFT, config.listeners().raftAdvertised());
    }

    /** A port bound to the wildcard address is advertised with the HTTP port's host. */
    private void listen(HttpPort port, Requests guarded, BrokerSecurity security, String httpHost) {
        HttpHandler routes = port.handler().apply(new ThrottledRequests(guarded, security.quotas()), security.ports());
        HostPort bound = parts.add(port.name() + " server", HttpServer.start(port.address(), routes, security.ports()))
                .boundAddress();
        if (!security.ports().isRequired()) {
            security.openPorts().add(port.name(), bound);
        }
        endpoints.put(port.name(), bound.isWildcard() ? new HostPort(httpHost, bound.port()) : bound);
    }

    private void announce(DataDirectory directory, Identity stored) {
        answers.reportsBy(process(directory, stored));
        answers.fenced(FencedFile.read(directory, stored.clusterId()));
        answers.member(stored.clusterId(), FoundersFile.read(directory, stored));
    }

    private OwnProcess process(DataDirectory directory, Identity identity) {
        if (own == null) {
            DiskProgress progress = new DiskProgress(directory.path(), identity, createdAt);
            if (plugins.settings().get(IntegrityKeys.ADMIT_DISK).stream().anyMatch(progress.history()::isAdmittedBy)) {
                LOG.log(
                        Level.WARNING,
                        "admit-disk is set, so acknowledged records may be lost; the value is valid for this startup only");
                progress.forgive(System.currentTimeMillis());
            }
            if (progress.addresses().size() < identity.peers().size()
                    && identity.peers().size() > 1
                    && !ClusterGeneration.of(identity.clusterId()).isFork()) {
                Map<BrokerId, HostPort> members = new HashMap<>(progress.addresses());
                members.putAll(storedMembers(directory, identity));
                progress.members(members);
            }
            own = new OwnProcess(identity, progress);
        }
        return own;
    }

    /** A directory written by an older version has the members' addresses only in its metadata. */
    private Map<BrokerId, HostPort> storedMembers(DataDirectory directory, Identity identity) {
        Path folder = directory.path().resolve(identity.storageFolder());
        return Files.isDirectory(folder)
                ? StoredAddresses.read(
                        plugins.storages().provider(identity.storage()),
                        context(folder, identity),
                        plugins.betweenBrokers().name())
                : Map.of();
    }

    /** Records this startup. A full disk must not prevent the broker from starting, and the disk probe retries the write. */
    private void beginHistory(DataDirectory directory, Identity identity, Storage storage) {
        DiskProgress progress = process(directory, identity).progress();
        if (progress.history().marks().isEmpty()
                && !FoundersFile.read(directory, identity).isEmpty()) {
            MetadataVote.giveToFounder(storage);
        }
        try {
            progress.advance(() -> {});
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot record this startup on disk yet: {0}", FileErrors.explain(e));
        }
    }

    /** Without join-addr, the wait overlaps with starting the listeners. */
    private FormerPeers formerPeers(DataDirectory directory, Security security) {
        Duration wait = plugins.settings().get(IdentityKeys.FOUNDING_WAIT);
        FormerPeers formerPeers = new FormerPeers(
                wait,
                () -> plugins.consensus().awaitPeer(config.listeners().raft(), security, wait),
                () -> FoundingWait.canBeSkipped(plugins.settings()),
                answers);
        if (directory.identity().isEmpty() && config.joinAddresses().isEmpty()) {
            formerPeers.listen();
        }
        return formerPeers;
    }

    private Identity identity(
            DataDirectory directory,
            StorageChoice storage,
            ClientTransport connections,
            Optional<Tls> tls,
            FormerPeers formerPeers)
            throws InterruptedException {
        if (directory.identity().isPresent()) {
            Identity known = directory.identity().get();
            // After a recovery, the join addresses are those of lost brokers, so ignore whatever runs there now.
            if (known.peers().size() < 2
                    && !ClusterGeneration.of(known.clusterId()).isRecovered()) {
                new ClusterCheck(plugins.betweenBrokers().name(), connections, tls)
                        .check(known, config.dataDirectory(), config.joinAddresses());
            }
            return known;
        }
        ClusterJoin join = new ClusterJoin(
                answers.describe().broker(),
                plugins.settings().get(IdentityKeys.RACK),
                storage,
                plugins.consensuses().ofEmptyDirectory(holdsLevel()),
                connections);
        JoinAddresses addresses = new JoinAddresses(
                config.joinAddresses(), answers, plugins.betweenBrokers().name(), connections, tls);
        ClusterEntry.Entered entered =
                new ClusterEntry(answers, addresses, formerPeers, join, ClusterEntry.TIMEOUT).enter();
        Identity identity = entered.identity();
        answers.defaultStorage(entered.defaultStorage());
        answers.consensus(entered.consensus());
        plugins = plugins.withConsensus(entered.consensus());
        ConsensusFile.claim(directory, entered.consensus()); // before the identity, which makes the file binding
        if (!entered.founders().isEmpty()) {
            FoundersFile.write(directory, identity.clusterId(), entered.founders());
        }
        if (identity.begun() || !entered.founders().isEmpty()) {
            store(directory, identity); // immediately, because other brokers rely on it
            announce(directory, identity);
        }
        return identity;
    }

    private Consensus startConsensus(Identity identity, Security security) {
        Map<BrokerId, HostPort> peers = new LinkedHashMap<>(identity.peers());
        peers.putAll(config.raftPeers());
        peers.put(config.id(), config.listeners().raftAdvertised());
        return plugins.consensuses()
                .announce(plugins.consensus().name(), plugins.settings())
                .start(new ConsensusContext(
                        identity.clusterId(),
                        config.id(),
                        config.listeners().raft(),
                        peers,
                        config.durability(),
                        plugins.settings(),
                        security,
                        Optional.of(identity.directory())));
    }
}
