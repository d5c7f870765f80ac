package io.gokafka.simulation.cluster;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One run of backups: the usual workload is backed up again and again under faults. Then the topics are deleted, and some of the backups are
 * restored, the first of them under faults. Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class BackupRun extends BrokersRun {
    private static final int RESTORES = 3;

    /** What was acknowledged before each ticket was asked for, and before each backup that is known to answer a ticket. */
    private final NavigableMap<Long, Set<String>> beforeTickets = new TreeMap<>();

    private final Map<String, Set<String>> beforeBackups = new HashMap<>();
    private long restored;
    private boolean areBackupsWanted;

    /** For the class loader. */
    public BackupRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        Scenario drawn = Scenario.of(chance);
        return drawn.with(
                drawn.brokers(),
                Map.of(
                        "object-store",
                        SimulatedPlugins.NAME + "://bucket",
                        "backup-retention",
                        chance.below(4) == 0 ? "5s" : "14d",
                        "auto-create-topics",
                        "false"));
    }

    @Override
    Plan plan(Cluster cluster) {
        restored = 0;
        beforeTickets.clear();
        beforeBackups.clear();
        return new Plan(() -> script(cluster, new Operator(cluster), new Workload(cluster)), () -> restored);
    }

    private void script(Cluster cluster, Operator operator, Workload workload) throws InterruptedException {
        awaitEnd("the cluster does not form", cluster.operator().start("founding", () -> {
            addBrokers(cluster, operator);
            workload.start(operator);
        }));
        cluster.bucket().faultsPerMille(cluster.any(List.of(0, 0, 5, 20)));
        areBackupsWanted = true;
        Thread backups = cluster.operator().start("backups", () -> askForBackups(cluster, operator, workload));
        Faults faults = new Faults(cluster, operator);
        faults.make(6);
        awaitEnd(faults);
        cluster.bucket().faultsPerMille(0);
        areBackupsWanted = false;
        backups.join();
        workload.applications().forEach(Application::beCareful);
        backUp(operator, workload);

        workload.applications().forEach(Application::stop);
        await(() -> workload.applications().stream()
                .filter(each -> !each.hasEnded())
                .findFirst()
                .map(each -> each + " does not get its answers"));
        workload.check();
        backUp(operator, workload);
        List<Backup> all = new ArrayList<>(listWhole(operator));
        for (int i = 0; i < RESTORES && !all.isEmpty(); i++) {
            Backup backup = all.remove(cluster.chance().below(all.size()));
            restore(cluster, operator, backup, faults, i == 0);
            workload.checkRestored(beforeBackups.getOrDefault(backup.id(), Set.of()));
            restored++;
        }
    }

    private void askForBackups(Cluster cluster, Operator operator, Workload workload) throws InterruptedException {
        while (areBackupsWanted) {
            Set<String> before = workload.acknowledged();
            var _ = refusal(() -> {
                beforeTickets.put(
                        operator.ask(new CreateBackup(cluster.chance().below(20) == 0))
                                .ticket(),
                        before);
                Thread.sleep(Duration.ofMillis(cluster.chance().between(100, 2_000)));
                return note(operator.ask(new DescribeBackups()));
            });
            Thread.sleep(Duration.ofMillis(100));
        }
    }

    private DescribeBackups.Result note(DescribeBackups.Result state) {
        Optional.ofNullable(beforeTickets.floorEntry(state.goodTicket()))
                .ifPresent(ticket ->
                        state.status().last().ifPresent(last -> beforeBackups.put(last.id(), ticket.getValue())));
        return state;
    }

    private static void awaitEnd(Faults faults) throws InterruptedException {
        await(() -> faults.areOver() ? Optional.empty() : Optional.of("a fault does not end"));
    }

    /** Without faults, a backup must succeed. */
    private void backUp(Operator operator, Workload workload) throws InterruptedException {
        Set<String> before = workload.acknowledged();
        long ticket = answer(operator, new CreateBackup(false)).ticket();
        beforeTickets.put(ticket, before);
        await(() -> answer(operator, new DescribeBackups()).answeredTicket() >= ticket
                ? Optional.empty()
                : Optional.of("a backup does not end"));
        DescribeBackups.Result end = note(answer(operator, new DescribeBackups()));
        if (end.goodTicket() < ticket) {
            throw new Violation(
                    "a backup fails without a fault: " + end.status().problem());
        }
    }

    /** No cleanup may have taken an object of a listed backup. The last cleanup may still delete backups. */
    private static List<Backup> listWhole(Operator operator) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(5));
        ListBackups.Result listed = answer(operator, new ListBackups(""));
        List<String> problems = new ArrayList<>(listed.problems());
        for (Backup backup : listed.backups()) {
            for (int next = 0, objects = 1; next < objects; ) {
                VerifyBackup.Result step = answer(operator, new VerifyBackup(backup.id(), "", next));
                problems.addAll(step.problems());
                next = step.next();
                objects = step.objects();
            }
        }
        if (!problems.isEmpty()) {
            throw new Violation("a listed backup is not whole: " + problems);
        }
        return listed.backups();
    }

    private static void restore(Cluster cluster, Operator operator, Backup backup, Faults faults, boolean hasFaults)
            throws InterruptedException {
        for (String topic : Workload.TOPICS) {
            operator.insist(new DeleteTopic(topic), ErrorCode.UNKNOWN_TOPIC);
        }
        RestoreBackup request = new RestoreBackup(UUID.randomUUID(), backup.id(), "", List.of(), "", 0, false, false);
        var _ = answer(operator, request);
        if (hasFaults) {
            cluster.bucket().faultsPerMille(cluster.any(List.of(0, 100, 300)));
            faults.make(2);
            awaitEnd(faults);
            cluster.bucket().faultsPerMille(0);
        }
        await(() -> answer(operator, new DescribeBackups())
                .restore()
                .filter(now -> now.stage() != DescribeBackups.Stage.DONE)
                .map(now -> "the restore does not end: " + now));
    }

    private interface Question {
        Response ask() throws InterruptedException;
    }

    private static Optional<String> refusal(Question question) throws InterruptedException {
        try {
            var _ = question.ask();
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Asks until the cluster answers. */
    private static <R extends Response> R answer(Operator operator, Request<R> request) throws InterruptedException {
        List<R> answers = new ArrayList<>();
        await(() -> refusal(() -> {
                    answers.add(operator.ask(request));
                    return answers.getFirst();
                })
                .map(why -> request + " is refused: " + why));
        return answers.getFirst();
    }
}
