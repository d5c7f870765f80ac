package io.gokafka.broker.lifecycle;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.datadir.DefaultStorageFile;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.lifecycle.JoinAddresses.Reply;
import io.gokafka.common.request.ContactBroker;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeFounding.Founder;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds the cluster for a broker with an empty disk. If there is any sign of an existing cluster, the broker joins it. Otherwise it
 * bootstraps one, either alone or with the other brokers in its {@code join-addr} ({@link FoundingRules}).
 *
 * <p>Threading: not thread-safe; blocks.
 */
final class ClusterEntry {
    /** How long a broker that is not in its own {@code join-addr} tries to join. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final System.Logger LOG = System.getLogger(ClusterEntry.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final Duration REMINDER = Duration.ofMinutes(1);
    private static final int MAX_REPORTED = 32;

    /** Rounds must be short, because the leader only replaces a member at a different address for a broker that asks every few seconds. */
    private static final Duration AFTER_MEMBER = Duration.ofSeconds(1);

    /**
     * The broker's cluster.
     *
     * @param founders the brokers that bootstrap the cluster together, if this broker is one of them
     * @param defaultStorage the storage engine that the cluster assigns to new data directories
     * @param consensus the name of the cluster's consensus plugin
     */
    record Entered(Identity identity, List<Founder> founders, String defaultStorage, String consensus) {}

    private final Founder self;
    private final PeerAnswers own;
    private final JoinAddresses addresses;
    private final FormerPeers formerPeers;
    private final ClusterJoin join;
    private final Duration timeout;
    private final Set<String> told = new HashSet<>();
    private long toldSince = System.nanoTime();
    private String problem = "no broker responded";

    ClusterEntry(
            PeerAnswers own, JoinAddresses addresses, FormerPeers formerPeers, ClusterJoin join, Duration timeout) {
        this.self = own.describe().broker();
        this.own = own;
        this.addresses = addresses;
        this.formerPeers = formerPeers;
        this.join = join;
        this.timeout = timeout;
    }

    /**
     * Blocks until the broker has a cluster. A broker that could bootstrap one waits indefinitely, because the others need its response,
     * and after a restart it might miss a call that it has already received.
     *
     * @throws ConfigException if the cluster rejects the broker
     * @throws RequestException if no cluster accepts the broker in time; a retry may succeed
     */
    Entered enter() throws InterruptedException {
        if (addresses.nameNoOtherBroker()) {
            own.listed(List.of(self.id()));
            return formerPeers.awaitCall() ? joinCallers() : join.bootstrap();
        }
        Deadline deadline = Deadline.in(timeout);
        boolean isListed = false;
        own.free();
        // The first round does not wait for brokers that are down.
        for (List<Reply> replies = addresses.askAll(Duration.ZERO); ; replies = addresses.askAll(AFTER_MEMBER)) {
            isListed |= FoundingRules.isListed(self, replies);
            Optional<Entered> entered = step(replies, isListed);
            if (entered.isPresent()) {
                return entered.get();
            }
            if (!isListed && deadline.passed()) {
                throw new RequestException(
                        ErrorCode.TIMEOUT,
                        "failed to join a cluster within " + timeout.toSeconds() + " s (" + problem
                                + "): --join-addr must be the client or HTTP address of a running member");
            }
            own.free();
            pause();
        }
    }

    private Entered joinCallers() throws InterruptedException {
        problem =
                "a broker from an existing cluster connected to raft-addr, so this broker will not create a new cluster."
                        + " To join that cluster, start this broker with --join-addr. To create a new one, stop the other"
                        + " brokers first or set founding-wait=0ms";
        while (true) {
            Optional<Entered> joined = joinInviters();
            if (joined.isPresent()) {
                return joined.get();
            }
            pause();
        }
    }

    private Optional<Entered> step(List<Reply> replies, boolean isListed) throws InterruptedException {
        for (Reply reply : replies) {
            if (FoundingRules.namesAsFounder(self, reply)) {
                return takePart(reply.address());
            }
        }
        boolean hasMember = replies.stream().anyMatch(Reply::isOfMember);
        boolean allAnswered = replies.stream().allMatch(reply -> reply.answer().isPresent());
        Optional<Entered> joined = joinListed(replies);
        if (joined.isPresent() || hasMember || (!isListed && !allAnswered)) {
            return joined;
        }
        if (isListed && own.invitation().isPresent()) {
            return joinInviters();
        }
        if (allAnswered) {
            // Set first, because the others may bootstrap as soon as this broker has listed them.
            own.proposeConsensus(join.proposal(replies), join.acceptsAnyConsensus());
            own.listed(FoundingRules.listed(replies));
        }
        return found(replies);
    }

    /**
     * Asks again, now that this broker is no longer free. Another cluster may have counted on it while the first response was in flight.
     */
    private Optional<Entered> takePart(HostPort address) throws InterruptedException {
        own.withdraw();
        Reply reply = addresses.ask(address);
        return reply.answer()
                .filter(_ -> FoundingRules.namesAsFounder(self, reply))
                .flatMap(answer -> answer.clusterId()
                        .map(cluster -> founded(
                                cluster,
                                answer.founders(),
                                answer.defaultStorage().orElse(DefaultStorageFile.FALLBACK),
                                join.consensusIn(answer.consensus()))));
    }

    private Optional<Entered> found(List<Reply> replies) throws InterruptedException {
        Optional<String> obstacle = join.otherConsensusAmong(replies).or(() -> FoundingRules.obstacle(self, replies));
        if (obstacle.isPresent()) {
            problem = obstacle.get();
            return Optional.empty();
        }
        if (formerPeers.awaitCall()) { // the cluster may have members that join-addr does not list
            problem = "a broker from an existing cluster made contact, so this broker will not create a new cluster. To"
                    + " create one, stop the old cluster's brokers and restart this broker";
            return Optional.empty();
        }
        if (!FoundingRules.stayedFree(replies, addresses.askAll(AFTER_MEMBER)) || !own.withdraw()) {
            problem = "a broker listed in join-addr changed state in the meantime";
            return Optional.empty();
        }
        String defaultStorage = StorageChoice.agreed(replies.stream()
                .map(reply -> reply.answer().flatMap(DescribeFounding.Result::defaultStorage))
                .toList());
        return Optional.of(founded(
                UUID.randomUUID().toString(), FoundingRules.founders(replies), defaultStorage, join.proposal(replies)));
    }

    private Entered founded(String cluster, List<Founder> founders, String defaultStorage, String consensus) {
        LOG.log(
                Level.INFO,
                "Brokers {0} are bootstrapping cluster {1}",
                founders.stream().map(Founder::id).toList(),
                cluster);
        return new Entered(join.bootstrap(cluster, founders, defaultStorage), founders, defaultStorage, consensus);
    }

    /** Tries known members first. A broker that did not respond may be a member that is too old, which the join then reports. */
    private Optional<Entered> joinListed(List<Reply> replies) throws InterruptedException {
        replies.stream()
                .filter(reply -> reply.answer().isEmpty())
                .findFirst()
                .ifPresent(reply -> problem = reply.address() + ": " + reply.problem());
        return joinAny(Stream.concat(
                        replies.stream().filter(Reply::isOfMember),
                        replies.stream().filter(reply -> reply.answer().isEmpty()))
                .flatMap(reply -> reply.targets().stream())
                .distinct()
                .toList());
    }

    private Optional<Entered> joinInviters() throws InterruptedException {
        Optional<ContactBroker> invitation = own.invitation();
        if (invitation.isEmpty()) {
            return Optional.empty();
        }
        problem = "it provided no address";
        Optional<Entered> joined = joinAny(invitation.get().joinAddresses());
        problem = "cluster " + invitation.get().clusterId() + " is looking for its member " + self.id()
                + ", so this broker will not create a new cluster (" + problem
                + "). To create one, stop the old cluster's brokers and restart this broker";
        return joined;
    }

    /** Keeps the first rejection as the problem to report. */
    private Optional<Entered> joinAny(List<HostPort> targets) throws InterruptedException {
        for (HostPort target : targets) {
            own.withdraw();
            try {
                return Optional.of(join.through(target));
            } catch (RequestException e) {
                if (target.equals(targets.getFirst())) {
                    problem = target + ": " + e.getMessage();
                }
            }
        }
        return Optional.empty();
    }

    /** Logs each problem once a minute. */
    private void pause() throws InterruptedException {
        if (System.nanoTime() - toldSince > REMINDER.toNanos()) {
            told.clear();
            toldSince = System.nanoTime();
        }
        if (told.size() < MAX_REPORTED && told.add(problem)) {
            LOG.log(Level.INFO, "Cluster not joined yet, retrying: {0}", problem);
        }
        Thread.sleep(PAUSE);
    }
}
