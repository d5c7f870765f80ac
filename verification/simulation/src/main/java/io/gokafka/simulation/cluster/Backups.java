package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.simulation.invariant.Violation;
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
import java.util.regex.Pattern;

/** Makes the backups of a run, restores them, and checks the restored topics. */
final class Backups {
    private final Cluster cluster;
    private final Operator operator;
    private final Workload workload;
    private final StandaloneConsumer standalone;

    /** What was acknowledged before each ticket was asked for, and before each backup that is known to answer a ticket. */
    private final NavigableMap<Long, Set<String>> beforeTickets = new TreeMap<>();

    private final Map<String, Set<String>> beforeBackups = new HashMap<>();
    private long restored;
    private boolean areBackupsWanted;

    Backups(Cluster cluster, Operator operator, Workload workload) {
        this.cluster = cluster;
        this.operator = operator;
        this.workload = workload;
        this.standalone = new StandaloneConsumer(operator);
    }

    long restored() {
        return restored;
    }

    /** Adds what every backup must contain. Call once the workload's topics exist. */
    void prepare() throws InterruptedException {
        standalone.commitFirstOffset();
    }

    /** Asks for backups on the returned thread until {@link #end}. */
    Thread begin() {
        areBackupsWanted = true;
        return cluster.operator().start("backups", this::askForBackups);
    }

    void end(Thread asking) throws InterruptedException {
        areBackupsWanted = false;
        asking.join();
    }

    /** Deletes the workload's topics before each restore. The first restore runs under faults. */
    void restoreSome(int count, Faults faults) throws InterruptedException {
        List<Backup> all = new ArrayList<>(listWhole());
        for (int i = 0; i < count && !all.isEmpty(); i++) {
            Backup backup = all.remove(cluster.chance().below(all.size()));
            restore(backup.id(), faults, i == 0);
            workload.checkRestored(beforeBackups.getOrDefault(backup.id(), Set.of()));
            standalone.checkRestored();
            restored++;
        }
    }

    /** Loses some objects, and replaces the topics by the newest backup under faults. Then restores the replaced topics. */
    void replaceWithLostObjects(Faults faults) throws InterruptedException {
        var replaced = workload.readLogs();
        standalone.readToTheEnd();
        cluster.bucket().keys("logs/").stream()
                .filter(_ -> cluster.chance().below(4) == 0)
                .forEach(cluster.bucket()::lose);
        restore(
                new RestoreBackup(
                        UUID.randomUUID(), "latest", "", List.of(), "", 0, false, false, List.of(), true, true),
                faults,
                true);
        standalone.checkNoOffsetIsReused();
        String notes = String.join(
                "\n",
                operator.answer(new DescribeBackups()).restore().orElseThrow().notes());
        for (TopicPartition partition : workload.checkOnlyCommitted()) {
            if (!notes.contains(partition + " at offset")) {
                throw new Violation("no note names the lost records of " + partition + ": " + notes);
            }
        }
        if (replaced.values().stream().anyMatch(records -> !records.isEmpty())) {
            restore(
                    Pattern.compile("only in backup ([\\w-]+)")
                            .matcher(notes)
                            .results()
                            .findFirst()
                            .orElseThrow(
                                    () -> new Violation("no note names the backup of the replaced topics: " + notes))
                            .group(1),
                    faults,
                    false);
            if (!workload.readLogs().equals(replaced)) {
                throw new Violation("records of the replaced topics are lost");
            }
        }
    }

    private void askForBackups() throws InterruptedException {
        while (areBackupsWanted) {
            Set<String> before = workload.acknowledged();
            try {
                beforeTickets.put(
                        operator.ask(new CreateBackup(cluster.chance().below(20) == 0))
                                .ticket(),
                        before);
                Thread.sleep(Duration.ofMillis(cluster.chance().between(100, 2_000)));
                var _ = note(operator.ask(new DescribeBackups()));
            } catch (RequestException _) {
                // A fault has hit the request.
            }
            Thread.sleep(Duration.ofMillis(100));
        }
    }

    private DescribeBackups.Result note(DescribeBackups.Result state) {
        Optional.ofNullable(beforeTickets.floorEntry(state.goodTicket()))
                .ifPresent(ticket ->
                        state.status().last().ifPresent(last -> beforeBackups.put(last.id(), ticket.getValue())));
        return state;
    }

    /** The metadata remembers a second copy of the cluster until an operator agrees. No run has such a copy. */
    void checkNoSecondCopy() throws InterruptedException {
        if (operator.answer(new ResumeTierDeletion()).isStoreResumed()) {
            throw new Violation("a fault has passed for a second copy of the cluster");
        }
    }

    /** Without faults, a backup must succeed. */
    void backUp() throws InterruptedException {
        Set<String> before = workload.acknowledged();
        long ticket = operator.answer(new CreateBackup(false)).ticket();
        beforeTickets.put(ticket, before);
        List<DescribeBackups.Result> answers = new ArrayList<>();
        BrokersRun.await(() -> {
            answers.add(operator.answer(new DescribeBackups()));
            return answers.getLast().answeredTicket() >= ticket
                    ? Optional.empty()
                    : Optional.of("a backup does not end");
        });
        DescribeBackups.Result end = note(answers.getLast());
        if (end.goodTicket() < ticket) {
            throw new Violation(
                    "a backup fails without a fault: " + end.status().problem());
        }
    }

    /** No cleanup may have taken an object of a listed backup. The last cleanup may still delete backups. */
    List<Backup> listWhole() throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(5));
        ListBackups.Result listed = operator.answer(new ListBackups(""));
        List<String> problems = new ArrayList<>(listed.problems());
        List<Backup> whole =
                listed.backups().stream().filter(each -> !each.isPartial()).toList();
        for (Backup backup : whole) {
            for (int next = 0, objects = 1; next < objects; ) {
                VerifyBackup.Result step = operator.answer(new VerifyBackup(backup.id(), "", next));
                problems.addAll(step.problems());
                next = step.next();
                objects = step.objects();
            }
        }
        if (!problems.isEmpty()) {
            throw new Violation("a listed backup is not whole: " + problems);
        }
        return whole;
    }

    private void restore(String backup, Faults faults, boolean hasFaults) throws InterruptedException {
        standalone.readToTheEnd();
        for (String topic : Workload.TOPICS) {
            operator.insist(new DeleteTopic(topic), ErrorCode.UNKNOWN_TOPIC);
        }
        restore(new RestoreBackup(UUID.randomUUID(), backup, "", List.of(), "", 0, false, false), faults, hasFaults);
    }

    private void restore(RestoreBackup request, Faults faults, boolean hasFaults) throws InterruptedException {
        var _ = operator.answer(request);
        if (hasFaults) {
            cluster.bucket().faultsPerMille(cluster.any(List.of(0, 100, 300)));
            faults.make(2);
            // A broker's removal waits for the restore, which may take long with many objects and a faulty store.
            for (int seconds = 0; seconds < 30 && !faults.areOver(); seconds++) {
                Thread.sleep(Duration.ofSeconds(1));
            }
            cluster.bucket().faultsPerMille(0);
            faults.awaitEnd();
        }
        BrokersRun.await(() -> operator.answer(new DescribeBackups())
                .restore()
                .filter(now -> now.stage() != DescribeBackups.Stage.DONE)
                .map(now -> "the restore does not end: " + now));
    }
}
