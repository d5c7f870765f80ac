package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.LostBrokers;
import io.gokafka.broker.datadir.RecoveryFile;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.offline.RecoveryOutlook.Stage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Forms a cluster from the brokers that remain after a majority of the metadata voters is lost. Operates on one stopped broker. If there
 * are several survivors, they first exchange their {@linkplain #export descriptions}, and each then applies the same plan to its own data.
 *
 * <p><b>Crash safety.</b> The first step stores the survivors in {@link RecoveryFile#UNFINISHED}, and the last step deletes that file. The
 * broker cannot start in between. A second run takes its plan from the file and repeats every step.
 *
 * <p>Not thread-safe.
 */
public final class Recovery {
    private final StoppedBroker broker;
    private final StoredLogs here;
    private final RecoveryPlan plan;
    private final Stage stage;

    private Recovery(StoppedBroker broker, StoredLogs here, RecoveryPlan plan, Stage stage) {
        this.broker = broker;
        this.here = here;
        this.plan = plan;
        this.stage = stage;
    }

    /**
     * Describes where a survivor's logs end, for the other survivors. The text contains no records or secrets.
     *
     * @throws ConfigException if this broker has an unfinished recovery
     */
    public static String export(StoppedBroker broker, StorageInspection storage) {
        if (RecoveryFile.UNFINISHED.read(broker.path()).isPresent()) {
            throw unfinished(broker);
        }
        return SurvivorText.write(StoredLogs.read(broker.identity(), storage).survivor());
    }

    /**
     * Reads the broker's data and plans the recovery, without changing anything.
     *
     * @param exports the {@link #export} of every survivor, including this broker, by file name; empty if this broker is the only survivor
     * @throws ConfigException if these brokers cannot form a cluster
     */
    public static Recovery plan(StoppedBroker broker, StorageInspection storage, Map<Path, String> exports) {
        StoredLogs here = StoredLogs.read(broker.identity(), storage);
        List<Survivor> named = new ArrayList<>();
        exports.forEach((file, text) -> named.addAll(SurvivorText.read(text, file)));
        Optional<String> begun = RecoveryFile.UNFINISHED.read(broker.path());
        if (begun.isPresent()) {
            List<Survivor> stored = SurvivorText.read(begun.get(), RecoveryFile.UNFINISHED.in(broker.path()));
            if (!named.isEmpty() && !Set.copyOf(named).equals(Set.copyOf(stored))) {
                throw unfinished(broker);
            }
            return new Recovery(broker, here, new RecoveryPlan(stored), Stage.INTERRUPTED);
        }
        if (named.isEmpty() && here.metadata().damage().isPresent()) {
            throw new ConfigException("the metadata of broker '" + broker.id() + "' is corrupt ("
                    + here.metadata().damage().get() + "): recover from another broker, or include one as a survivor");
        }
        RecoveryPlan plan = new RecoveryPlan(named.isEmpty() ? List.of(here.survivor()) : named);
        if (plan.clusterId().equals(broker.identity().clusterId())) {
            return new Recovery(broker, here, plan, Stage.NOT_NEEDED);
        }
        checkOwnExport(here.survivor(), plan);
        return new Recovery(broker, here, plan, plan.haveMajority() ? Stage.NOT_NEEDED : Stage.NEEDED);
    }

    /**
     * The broker may have run since its export. That is harmless as long as the plan neither discards an entry that the broker has gained
     * since, nor relies on one that it has lost.
     */
    private static void checkOwnExport(Survivor now, RecoveryPlan plan) {
        Survivor exported = plan.survivors().stream()
                .filter(each -> each.directory().equals(now.directory())
                        && each.clusterId().equals(now.clusterId()))
                .findFirst()
                .orElseThrow(() -> new ConfigException("no --survivor file describes this data directory of broker '"
                        + now.broker() + "': pass the export of every survivor, including this one"));
        Set<LogId> logs = new TreeSet<>(now.logs().keySet());
        logs.addAll(exported.logs().keySet());
        for (LogId log : logs) {
            Optional<Survivor> best = plan.best(log);
            boolean leads = best.filter(exported::equals).isPresent();
            int change = Survivor.LogEnd.compare(now.log(log), best.flatMap(survivor -> survivor.log(log)));
            if (leads ? change < 0 : change > 0) {
                throw new ConfigException("log " + LogName.of(log).shortName() + " on broker '" + now.broker()
                        + "' has changed since the export: export all survivors again and keep them stopped");
            }
        }
    }

    private static ConfigException unfinished(StoppedBroker broker) {
        return new ConfigException("an earlier recovery of broker '" + broker.id() + "' was interrupted: finish it"
                + " first with 'gokafka storage recover " + broker.path() + " --accept-loss'");
    }

    /** What {@link #apply} would keep and lose. Only valid before it is called. */
    public RecoveryOutlook outlook() {
        return RecoveryLosses.outlook(stage, plan, here);
    }

    /**
     * Applies the recovery to the data directory. This cannot be undone.
     *
     * @param opening opens the broker's storage, which this method closes; the inspection must already be closed
     * @throws IllegalStateException if no recovery is needed
     * @throws io.gokafka.api.storage.StorageException if the disk fails; the recovery can be run again
     */
    public void apply(Supplier<Storage> opening, LogConfig config, Instant now) {
        if (stage == Stage.NOT_NEEDED) {
            throw new IllegalStateException("no recovery is needed");
        }
        Path directory = broker.path();
        RecoveryFile.UNFINISHED.write(
                directory, plan.survivors().stream().map(SurvivorText::write).collect(Collectors.joining()));
        if (!broker.identity().clusterId().equals(plan.clusterId())) {
            lostBrokers(now).write(directory);
            broker.store(
                    recoveredIdentity()); // before the logs, so that a half-recovered directory cannot join the old
            // cluster
        }
        try (Storage storage = opening.get()) {
            new RecoveredLogs(storage, config, plan, broker.id(), now).change(here);
        }
        RecoveryFile.FENCED.delete(directory);
        RecoveryFile.UNFINISHED.delete(directory);
    }

    private LostBrokers lostBrokers(Instant now) {
        ClusterImage image = here.metadata().state().view();
        List<LostBrokers.Endpoint> endpoints = new ArrayList<>();
        for (BrokerId lost : plan.lost()) {
            image.broker(lost)
                    .ifPresent(known -> known.endpoints()
                            .forEach((name, address) -> endpoints.add(new LostBrokers.Endpoint(lost, name, address))));
        }
        return new LostBrokers(now, endpoints);
    }

    private Identity recoveredIdentity() {
        Identity old = broker.identity();
        Map<BrokerId, HostPort> peers = new HashMap<>(old.peers());
        peers.keySet().retainAll(plan.brokers());
        return old.asMember(peers, List.of(plan.keeper().broker())).inCluster(plan.clusterId());
    }
}
