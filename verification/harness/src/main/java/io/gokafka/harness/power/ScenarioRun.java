package io.gokafka.harness.power;

import io.gokafka.harness.Sleep;
import io.gokafka.harness.cluster.Node;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Loads a cluster, cuts its power, starts the cluster again and checks what it has kept, until the first finding. For
 * one thread.
 *
 * <p>The cuts aim in turn at a compaction, the start after a cut, a rewrite of the shared log, the end of a rewrite,
 * and any moment under load. After each complete start, these rules must hold:
 *
 * <ul>
 *   <li>Each acknowledged record is at its offset, with its bytes, in the order of sending.
 *   <li>No other record is there, although an idempotent producer retries across the cuts. Deleted records stay
 *       deleted.
 *   <li>Each key of a compacted topic has its last value, and a deleted key has no value.
 *   <li>Each confirmed topic exists with its id, no deleted topic is back, and a group's committed offset has not gone
 *       back.
 *   <li>All replicas get in sync, and no broker logs an error or damage. Before each start, {@code storage verify} must
 *       accept the disk that the cut aimed at.
 * </ul>
 */
final class ScenarioRun {
    private static final int STEP_MILLIS = 50;
    private static final int WATCH_MILLIS = 3;
    /** A cut may miss its aim, and a control may lose nothing in a cut. */
    private static final int MAX_EXTRA_CUTS = 20;

    private static final int MIN_RECORDS_BEFORE_CUT = 400;
    private static final int MAX_RECORDS_BEFORE_CUT = 1_600;

    private final Scenario scenario;
    private final Machines machines;
    private final Findings findings;
    private final Consumer<String> out;
    private final SplittableRandom random;
    private final List<BrokerWatch> watches;
    private final Coverage coverage;
    private final RecordLoad records;
    private final AdminLoad admin;

    /** Founds the cluster. */
    ScenarioRun(Scenario scenario, Machines machines, Findings findings, Consumer<String> out) throws IOException {
        this.scenario = scenario;
        this.machines = machines;
        this.findings = findings;
        this.out = out;
        random = new SplittableRandom(scenario.name().hashCode());
        machines.begin(random.nextLong());
        watches = machines.nodes().stream()
                .map(node -> new BrokerWatch(node.log(), machines.data(node), findings))
                .toList();
        coverage = new Coverage(scenario.hasSharedLog(), watches);
        admin = new AdminLoad(machines.bootstrap(), findings);
        records = new RecordLoad(machines.bootstrap(), random.split(), findings);
    }

    void run() throws IOException {
        try (admin;
                records) {
            admin.create(RecordLoad.topics());
            machines.awaitInSync();
            records.connect();
            if (scenario.isControl()) {
                cutUntilRecordsAreLost();
            } else {
                cutForTheDuration();
                cutUntilCovered();
            }
        } finally {
            readLogs();
            out.accept(coverage.summary());
            out.accept(records.summary() + "; " + admin.summary());
        }
    }

    private void cutUntilRecordsAreLost() throws IOException {

        while (!findings.has(Findings.Kind.LOST_RECORD) && coverage.cuts() < MAX_EXTRA_CUTS) {
            cutUnderLoad(Moment.LOAD);
            machines.startBrokers();
            machines.awaitInSync();
            records.check();
        }
    }

    private void cutForTheDuration() throws IOException {
        long end = System.nanoTime() + scenario.duration().toNanos();
        while (findings.isEmpty() && (coverage.cuts() < scenario.moments().size() || System.nanoTime() - end < 0)) {
            cutUnderLoad(nextMoment());
            if (nextMoment() == Moment.START) {
                cutDuringStart();
            }
            restartAndCheck();
        }
    }

    private Moment nextMoment() {
        return scenario.moments().get(coverage.cuts() % scenario.moments().size());
    }

    private void cutUntilCovered() throws IOException {
        for (int extra = 0; findings.isEmpty(); extra++) {
            Optional<Moment> missing = coverage.missing(records.compactedRecords());
            if (missing.isEmpty()) {
                return;
            }
            if (extra == MAX_EXTRA_CUTS) {
                throw new IllegalStateException("the run lacks a finished or an interrupted " + missing.get());
            }
            cutUnderLoad(missing.get());
            restartAndCheck();
        }
    }

    private void cutUnderLoad(Moment moment) throws IOException {
        machines.logEveryCompaction();
        int broker = random.nextInt(watches.size());
        Node node = machines.nodes().get(broker);
        BrokerWatch watch = watches.get(broker);
        long goal = records.acknowledged() + random.nextInt(MIN_RECORDS_BEFORE_CUT, MAX_RECORDS_BEFORE_CUT);
        loadUntil("records, a topic and an offset are acknowledged", STEP_MILLIS, () -> {
            machines.requireRunning();
            return records.acknowledged() >= goal && admin.hasProgressed();
        });
        watch.update();
        loadUntil(node.id() + " reaches the moment: " + moment, WATCH_MILLIS, () -> {
            machines.requireRunning();
            watch.update();
            return watch.isAt(moment);
        });
        machines.orderCut(node, moment.drawFlushes(random));
        loadUntil("the power fails", STEP_MILLIS, () -> machines.isCut() || node.hasEnded());
        completeCut(moment, node);
    }

    private void cutDuringStart() throws IOException {
        Node node = machines.nodes().get(random.nextInt(watches.size()));
        machines.startBrokers();
        machines.orderCut(node, Moment.START.drawFlushes(random));
        Await.until(node.id() + " starts", Machines.TIMEOUT, () -> node.hasEnded() || node.isInSync());
        completeCut(Moment.START, node);
    }

    private void completeCut(Moment aim, Node node) throws IOException {
        int lostBlocks = machines.completeCut();
        admin.disconnect();
        List<Moment> interrupted = coverage.countCut(aim);
        out.accept("cut %d, aimed at the %s of %s: interrupted %s, lost %d blocks of the disks' caches"
                .formatted(coverage.cuts(), aim, node.id(), interrupted, lostBlocks));
        machines.remount(random.nextLong());
        machines.verifyStorage(node, findings);
    }

    private void restartAndCheck() throws IOException {
        machines.startBrokers();
        machines.awaitInSync();
        admin.check();
        records.check();
        readLogs();
        if (findings.isEmpty()) {
            admin.deleteRecords(records.releaseOldRecords());
        }
    }

    private void readLogs() throws IOException {
        for (BrokerWatch watch : watches) {
            watch.readLog();
        }
    }

    private interface Goal {
        boolean isReached() throws IOException;
    }

    private void loadUntil(String what, int pollMillis, Goal goal) throws IOException {
        long began = System.nanoTime();
        long nextStep = began;
        while (!goal.isReached()) {
            long now = System.nanoTime();
            if (now - began > Machines.TIMEOUT.toNanos()) {
                throw new IllegalStateException("not within " + Machines.TIMEOUT.toSeconds() + " s: " + what);
            }
            if (now - nextStep >= 0) {
                records.step();
                admin.step();
                nextStep = now + TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS);
            }
            Sleep.millis(pollMillis);
        }
    }
}
