package io.gokafka.harness.check;

import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.Event.Read;
import io.gokafka.harness.history.FinalLog.Entry;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A record has only one offset, if its producer is idempotent or never retries. The final log, the readers and the acknowledgement must agree
 * on that offset. The one exception is a record that a Kafka producer sends again after a delivery timeout: see {@link Renumberings}.
 */
final class NoDuplicates implements Rule {
    @Override
    public String name() {
        return "noDuplicates";
    }

    @Override
    public String description() {
        return "A record has only one offset, if its producer is idempotent or never retries."
                + " A Kafka producer's retry in a new epoch after a delivery timeout is excepted.";
    }

    @Override
    public void check(Judged run, Findings findings) {
        Renumberings renumberings = new Renumberings(run, findings);
        for (PartitionHistory partition : run.partitions()) {
            checkFinal(partition, run, renumberings, findings);
            for (Event event : partition.readings()) {
                if (event instanceof Read read) {
                    checkRead(read, run, renumberings, findings);
                }
            }
        }
    }

    private static void checkFinal(
            PartitionHistory partition, Judged run, Renumberings renumberings, Findings findings) {
        FinalIndex log = partition.finalLog();
        if (log == null) {
            return;
        }
        for (Entry entry : log.records()) {
            Fate fate = unique(run, entry, partition);
            if (fate != null
                    && fate.kept() != entry.offset()
                    && !renumberings.excuse(fate, fate.kept(), entry.offset())) {
                String message =
                        fate.value() + " is in the final log twice, at " + fate.kept() + " and " + entry.offset();
                findings.add(partition.partition(), entry.offset(), message, fate.sent(), fate.answer());
            }
        }
    }

    private static @Nullable Fate unique(Judged run, Entry entry, PartitionHistory partition) {
        Fate fate = run.fate(entry.value());
        boolean judged =
                fate != null && fate.unique() && fate.sent().partition().equals(partition.partition());
        return judged ? fate : null;
    }

    private static void checkRead(Read read, Judged run, Renumberings renumberings, Findings findings) {
        Fate fate = run.fate(read.value());
        if (fate == null || !fate.unique()) {
            return;
        }
        LongPredicate isElsewhere = offset ->
                offset != Fate.NOWHERE && offset != read.offset() && !renumberings.excuse(fate, offset, read.offset());
        Read first = fate.read();
        if (first != null && isElsewhere.test(first.offset())) {
            String message = read.value() + " was read at " + first.offset() + " and at " + read.offset();
            findings.add(read.partition(), read.offset(), message, fate.sent(), fate.answer(), first, read);
        } else if (isElsewhere.test(fate.kept())) {
            String message = read.value() + " was read at " + read.offset() + " and is at " + fate.kept();
            findings.add(read.partition(), read.offset(), message, fate.sent(), fate.answer(), read);
        } else if (isElsewhere.test(fate.toldOffset())) {
            String message = read.value() + " was read at " + read.offset() + ", acknowledged at " + fate.toldOffset();
            findings.add(read.partition(), read.offset(), message, fate.sent(), fate.answer(), read);
        }
    }
}
