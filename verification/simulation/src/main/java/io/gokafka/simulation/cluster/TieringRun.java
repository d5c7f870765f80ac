package io.gokafka.simulation.cluster;

import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the whole-broker workload on tiered topics, whose records leave the disks within seconds. The store fails as for
 * backups, and may be down altogether. A further topic is read from any replica, searched by time, shortened, and
 * switched off and on; in one run of ten its list gets indexes. Half of the runs make and restore backups. No undeleted
 * record may be out of range or missing, no orphaned object may stay, and no fault may pass for a recovery.
 *
 * <p>{@code TieredDamageTest} has missing objects, and {@code TieredBackupsTest} has restored data directories.
 * {@code TieringIT} refills a killed broker, with each storage and consensus plugin.
 *
 * <p>Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class TieringRun extends BrokersRun {
    /** Longer than a new leader of the metadata waits for the backups of earlier leaders. */
    private static final Duration UNTIL_DELETED = Duration.ofMinutes(20);

    /** For the class loader. */
    public TieringRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        Scenario drawn = Scenario.of(chance);
        return drawn.with(
                drawn.brokers(),
                Map.of(
                        "object-store",
                        SimulatedPlugins.NAME + "://bucket",
                        "tiering-cleanup-interval",
                        "1s",
                        "backup-retention",
                        chance.below(2) == 0 ? "5s" : "14d",
                        "auto-create-topics",
                        "false"));
    }

    @Override
    Plan plan(Cluster cluster) {
        Operator operator = new Operator(cluster);
        Script script = new Script(cluster, operator, new Workload(cluster), new ShrinkingTopic(cluster, operator));
        return new Plan(script::run, script.shrinking()::tieredReads);
    }

    private record Script(Cluster cluster, Operator operator, Workload workload, ShrinkingTopic shrinking) {
        void run() throws InterruptedException {
            Map<String, String> tiered =
                    Map.of("retention.ms", "-1", "remote.storage.enable", "true", "local.retention.bytes", "0");
            awaitEnd("the cluster does not form", cluster.operator().start("founding", () -> {
                addBrokers(cluster, operator);
                await(() -> createTiered(tiered));
                workload.start(operator, tiered);
            }));
            Backups backups = new Backups(cluster, operator, workload);
            Optional<Thread> asking = Optional.of(backups)
                    .filter(_ -> cluster.chance().below(2) == 0)
                    .map(Backups::begin);
            Thread using = shrinking.begin();
            Faults faults = new Faults(cluster, operator);
            makeFaults(faults, 6);
            if (asking.isPresent()) {
                backups.end(asking.get());
            }
            workload.applications().forEach(Application::beCareful);
            workload.stop();
            if (cluster.chance().below(10) == 0) {
                shrinking.growUntilIndexed();
                makeFaults(faults, 3);
            }
            shrinking.end(using);
            workload.check();
            if (asking.isPresent()) {
                backups.backUp();
                operator.insist(new DeleteTopic(ShrinkingTopic.NAME), ErrorCode.UNKNOWN_TOPIC);
                Faults.idle(UNTIL_DELETED);
                backups.restoreSome(1, faults);
            } else {
                checkDeletion();
            }
            checkNothingIsHeld();
            backups.checkNoSecondCopy();
        }

        /** A new cluster raises its feature level within seconds. */
        private Optional<String> createTiered(Map<String, String> settings) throws InterruptedException {
            try {
                var _ = operator.ask(new CreateTopic(ShrinkingTopic.NAME, 1, 3, settings, false));
                return Optional.empty();
            } catch (RequestException e) {
                return e.code() == ErrorCode.TOPIC_EXISTS
                        ? Optional.empty()
                        : Optional.of("no tiered topic: " + e.getMessage());
            }
        }

        private void makeFaults(Faults faults, int count) throws InterruptedException {
            cluster.bucket().faultsPerMille(cluster.any(List.of(0, 5, 20, 100, 1_000)));
            faults.make(count);
            Thread.sleep(Duration.ofMillis(cluster.chance().between(0, 5_000)));
            cluster.bucket().faultsPerMille(cluster.any(List.of(0, 5, 20, 100)));
            faults.awaitEnd();
            cluster.bucket().faultsPerMille(0);
        }

        /** No unlisted object stays, and the sweeps have deleted no listed object. Deleted topics leave nothing. */
        private void checkDeletion() throws InterruptedException {
            await(this::unlistedObject);
            workload.check();
            shrinking.readAll();
            for (String topic : Stream.concat(Workload.TOPICS.stream(), Stream.of(ShrinkingTopic.NAME))
                    .toList()) {
                operator.insist(new DeleteTopic(topic), ErrorCode.UNKNOWN_TOPIC);
            }
            await(() -> cluster.bucket().keys(TierLog.ROOT).stream()
                    .findFirst()
                    .map(key -> "a deleted topic keeps the object " + key));
        }

        /** The listed objects with batches follow each other, from the log's start to the tiered end. */
        private Optional<String> unlistedObject() throws InterruptedException {
            List<DescribeTiering.Partition> partitions =
                    operator.answer(new DescribeTiering("", true)).partitions();
            for (Metadata.Topic topic :
                    operator.answer(new Metadata(List.of(), true, false)).topics()) {
                for (DescribeTiering.Partition each : partitions) {
                    if (each.topic().equals(topic.name())) {
                        long start = topic.name().equals(ShrinkingTopic.NAME) ? shrinking.start() : 0;
                        List<ObjectName> stored =
                                cluster.bucket().keys(new TierLog(topic.id(), each.partition()).prefix()).stream()
                                        .flatMap(key -> ObjectName.ofKey(key).stream())
                                        .toList();
                        if (!isChain(stored, start, each.tieredEndOffset())) {
                            return Optional.of(each + " starts at " + start + ", and the store has " + stored);
                        }
                    }
                }
            }
            return Optional.empty();
        }

        private static boolean isChain(List<ObjectName> stored, long start, long end) {
            long next = -1;
            for (ObjectName object : stored) {
                if (object.end() <= start
                        || (!object.isIndex() && (next < 0 ? object.from() > start : object.from() != next))) {
                    return false;
                }
                next = object.isIndex() ? next : object.end();
            }
            return Math.max(0, next) == end;
        }

        /** No run has a recovery, so no fault may pass for one. */
        private void checkNothingIsHeld() {
            cluster.bucket().keys(TierLog.ROOT).stream()
                    .filter(key -> key.endsWith("/held"))
                    .findFirst()
                    .ifPresent(key -> {
                        throw new Violation("the deletion waits for an operator without a recovery: " + key);
                    });
        }
    }
}
