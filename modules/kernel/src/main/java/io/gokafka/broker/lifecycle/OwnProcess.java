package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.BrokerReport;
import io.gokafka.api.request.BrokerReport.DiskState;
import io.gokafka.api.request.BrokerReport.Stage;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.identity.AdmissionRules;
import io.gokafka.broker.identity.DiskProgress;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.common.request.ContactBroker;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What this process knows about itself as a cluster member, and reports to other brokers.
 *
 * <p>Threading: thread-safe; never blocks.
 */
final class OwnProcess {
    private static final System.Logger LOG = System.getLogger(OwnProcess.class.getName());

    private final Identity identity;
    private final DiskProgress progress;
    private final CoreHandle core;

    private volatile Stage stage = Stage.STARTING;

    OwnProcess(Identity identity, DiskProgress progress, CoreHandle core) {
        this.core = core;
        this.identity = identity;
        this.progress = progress;
    }

    /** The identity as of startup. */
    Identity identity() {
        return identity;
    }

    DiskProgress progress() {
        return progress;
    }

    Stage stage() {
        return stage;
    }

    void reach(Stage next) {
        stage = next;
    }

    /** Supplies an image whose addresses are safe to call. A fork's metadata starts out with the original cluster's addresses. */
    Supplier<ClusterImage> callable(ClusterMetadata metadata) {
        if (!ClusterGeneration.of(identity.clusterId()).isFork()) {
            return metadata::image;
        }
        return () -> {
            ClusterImage image = metadata.image();
            return image.brokers().stream()
                            .anyMatch(member -> member.directory().equals(identity.directory()))
                    ? image
                    : ClusterImage.EMPTY;
        };
    }

    /**
     * Whether a call claims that this disk was rolled back, or that this new cluster duplicates an existing one. Calls between a cluster
     * and its recovered copy never count.
     */
    boolean isChallengedBy(ContactBroker call) {
        if (call.joinAddresses().isEmpty()
                || !call.id().equals(identity.broker())
                || ClusterGeneration.isRecoveryBetween(call.clusterId(), identity.clusterId())) {
            return false;
        }
        return call.clusterId().equals(identity.clusterId())
                ? call.seen().filter(progress.history()::lacks).isPresent()
                : AdmissionRules.isYoung(progress.createdAt(), System.currentTimeMillis());
    }

    BrokerReport report(ContactBroker call) {
        boolean isOfMember = call.clusterId().equals(identity.clusterId());
        Optional<BrokerId> caller = call.caller().filter(_ -> isOfMember);
        if (stage == Stage.SERVING
                && call.seen().filter(progress.history()::lacks).isPresent()) {
            caller.ifPresent(this::warnOfLoss);
        }
        return new BrokerReport(
                identity.broker(),
                identity.directory(),
                progress.process(),
                stage,
                core.kernel().flatMap(kernel -> kernel.metadata().leader()).isPresent(),
                core.kernel()
                        .map(kernel -> kernel.directory().disks().of(identity.broker()))
                        .orElse(DiskState.WELL),
                progress.history().marks(),
                progress.createdAt(),
                caller.flatMap(progress::seenOf),
                core.view()
                        .flatMap(view -> caller.filter(view.consensus().reachable()::contains))
                        .isPresent(),
                isOfMember ? Map.of() : progress.addresses());
    }

    /** The caller is not admitted, so it cannot report the loss to {@code status} itself. */
    private void warnOfLoss(BrokerId caller) {
        if (progress.addresses().containsKey(caller) && progress.lastCopies().add(caller)) {
            lossWarning().ifPresent(warning -> LOG.log(Level.WARNING, "Broker {0}: {1}", identity.broker(), warning));
        }
    }

    /** The warning that {@code status} shows for this broker until the member with the last copy has rejoined or been removed. */
    Optional<String> lossWarning() {
        return progress.lastCopies().stream()
                .min(Comparator.naturalOrder())
                .map(member -> "Its disk went back in time, so acknowledged records may be missing."
                        + " The data directory of broker " + member
                        + " may have the last copy; read it with 'gokafka storage dump'.");
    }
}
