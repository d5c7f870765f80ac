package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.BrokerReport.Stage;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.RecoveryFile;
import io.gokafka.broker.identity.AdmissionRules;
import io.gokafka.broker.identity.Applicant.Address;
import io.gokafka.broker.identity.Applicant.Answer;
import io.gokafka.broker.identity.Applicant.Member;
import io.gokafka.broker.identity.DiskProgress;
import io.gokafka.broker.identity.Objection;
import io.gokafka.broker.identity.Objection.Kind;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Collects the facts that {@link AdmissionRules} needs about this process, and stops the process if it is rejected. The check runs before
 * the storage is opened, before clients are served, and on every later response from another broker.
 *
 * <p>Threading: {@link #await} is called by the startup thread. The other methods are thread-safe.
 */
final class IdentityGuard {
    private static final System.Logger LOG = System.getLogger(IdentityGuard.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final DataDirectory directory;
    private final BrokerConfig config;
    private final OwnProcess own;
    private final MemberCalls calls;
    private final PeerAnswers answers;
    private final RunningBroker running;
    private final AtomicBoolean isRefused = new AtomicBoolean();

    IdentityGuard(
            DataDirectory directory,
            BrokerConfig config,
            MemberCalls calls,
            PeerAnswers answers,
            RunningBroker running) {
        this.directory = directory;
        this.config = config;
        this.own = calls.own();
        this.calls = calls;
        this.answers = answers;
        this.running = running;
    }

    /**
     * Fails if an earlier run recorded a rejection or left a recovery unfinished.
     *
     * @throws ConfigException with a message that says what to do
     */
    static void checkStored(Path path) {
        if (RecoveryFile.UNFINISHED.read(path).isPresent()) {
            throw new ConfigException("recovery of this broker was interrupted: finish it with"
                    + " 'gokafka storage recover " + path + " --accept-loss', then start the broker");
        }
        RecoveryFile.FENCED
                .read(path)
                .or(() -> RecoveryFile.SECOND_CLUSTER.read(path))
                .ifPresent(why -> {
                    throw new ConfigException(why.strip());
                });
    }

    MemberCalls calls() {
        return calls;
    }

    /**
     * Blocks until the process may open its storage and replicate.
     *
     * @throws ConfigException if the process is rejected
     */
    void await() throws InterruptedException {
        long outageSeenAt = System.nanoTime() - AdmissionRules.ABSENCE.toNanos();
        String told = "";
        while (true) {
            List<Answer> heard = askMembers();
            if (!AdmissionRules.isClusterFound(own.identity().clusterId(), heard)) {
                outageSeenAt = System.nanoTime();
            }
            Objection objection = decide(heard, System.nanoTime() - outageSeenAt < AdmissionRules.ABSENCE.toNanos())
                    .orElse(null);
            if (objection == null) {
                own.reach(Stage.ADMITTED);
                return;
            }
            if (objection.isFinal()) {
                LOG.log(Level.WARNING, "This process was not admitted to the cluster and has not opened its storage");
                throw refusal(objection);
            }
            LOG.log(
                    told.equals(objection.message()) ? Level.DEBUG : Level.WARNING,
                    "Waiting for the cluster: {0}",
                    objection.message());
            told = objection.message();
            Thread.sleep(PAUSE);
        }
    }

    /** Checks with the members once more before the first client is served. Returns false if the broker is stopping. */
    boolean allowsService(Map<BrokerId, HostPort> members) {
        own.progress().members(members);
        try {
            judge(askMembers());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
        if (!isRefused.get()) {
            own.reach(Stage.SERVING);
        }
        return !isRefused.get();
    }

    /** Stops the broker if these responses, or what it knows locally, show that the process must be rejected. */
    void judge(List<Answer> heard) {
        decide(heard, false)
                .filter(objection -> objection.isFinal() && !isRefused.getAndSet(true))
                .ifPresent(objection -> running.refuse(refusal(objection)));
    }

    /** A single-broker cluster has nobody to ask, and a copy of it knows nobody that it could disturb. */
    private List<Answer> askMembers() throws InterruptedException {
        if (isAlone()) {
            return List.of();
        }
        List<HostPort> addresses = new ArrayList<>(own.progress().addresses().values());
        if (addresses.size() < own.identity().peers().size()
                || (own.stage() == Stage.STARTING && address(false) != Address.SAME)) {
            addresses.addAll(config.joinAddresses());
        }
        return calls.askAll(addresses);
    }

    private boolean isAlone() {
        return own.identity().peers().size() < 2 && own.progress().addresses().size() < 2;
    }

    private Optional<Objection> decide(List<Answer> heard, boolean isAfterOutage) {
        DiskProgress progress = own.progress();
        return AdmissionRules.decide(new Member(
                own.identity().clusterId(),
                config.id(),
                directory.path().toAbsolutePath().normalize().toString(),
                progress.history(),
                progress.process(),
                own.stage(),
                address(isAfterOutage),
                answers.fenced(),
                progress.addresses(),
                progress.createdAt(),
                System.currentTimeMillis(),
                heard));
    }

    private Address address(boolean isAfterOutage) {
        if (isAlone()
                || config.listeners()
                        .raftAdvertised()
                        .equals(own.identity().peers().get(config.id()))) {
            return Address.SAME;
        }
        if (!config.raftPeers().isEmpty()) {
            return Address.NEW_WITH_PEERS;
        }
        return isAfterOutage ? Address.NEW_AFTER_OUTAGE : Address.NEW;
    }

    /** Persists the rejections that must survive a restart, or the next run could serve clients while the other cluster is down. */
    private ConfigException refusal(Objection objection) {
        String message = objection.message();
        if (objection.kind() == Kind.SECOND_CLUSTER) {
            message += ". To keep the new cluster, stop the older one and delete "
                    + RecoveryFile.SECOND_CLUSTER.in(directory.path());
            store(RecoveryFile.SECOND_CLUSTER, message);
        } else if (objection.kind() == Kind.RECOVERED) {
            store(RecoveryFile.FENCED, message);
        }
        return new ConfigException(message);
    }

    private void store(RecoveryFile file, String message) {
        try {
            file.write(directory.path(), message + "\n");
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Failed to record this rejection for the next startup: {0}", e.getMessage());
        }
    }
}
