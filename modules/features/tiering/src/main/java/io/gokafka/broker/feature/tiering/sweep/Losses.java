package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.FindUnlistedObjects.Missing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The missing objects that the metadata leader has learned of in one term. Thread-safe. */
public final class Losses {
    private static final int MAX_NAMED = 10;
    private static final int MAX_NAMED_OF_A_TOPIC = 1_000;

    private record Loss(String topic, int partition, Missing missing) {
        boolean stopsWork() {
            return missing.lostEndOffset() > 0 && !missing.isAccepted();
        }
    }

    private final Map<TierLog, Loss> losses = new LinkedHashMap<>();

    /** The partitions that may have the loss that an earlier leader recorded. */
    private final Set<TierLog> unanswered = new LinkedHashSet<>();

    private boolean hasSwept;

    Losses() {}

    /** Starts a sweep over these partitions, and forgets all others. {@code isPartlyLost} comes from the metadata. */
    synchronized void begin(Set<TierLog> partitions, boolean isPartlyLost) {
        if (!hasSwept && isPartlyLost) {
            unanswered.addAll(partitions);
        }
        hasSwept = true;
        unanswered.retainAll(partitions);
        losses.keySet().retainAll(partitions);
    }

    synchronized void note(TierLog log, String topic, Optional<Missing> missing) {
        unanswered.remove(log);
        missing.ifPresentOrElse(
                some -> losses.put(log, new Loss(topic, log.partition(), some)), () -> losses.remove(log));
    }

    /** The partitions whose losses are blocking deletion and the freeing of disk space. */
    synchronized Set<TierLog> stopping() {
        Set<TierLog> logs = new LinkedHashSet<>(unanswered);
        losses.forEach((log, loss) -> {
            if (loss.stopsWork()) {
                logs.add(log);
            }
        });
        return logs;
    }

    synchronized boolean stopsWork() {
        return !unanswered.isEmpty() || losses.values().stream().anyMatch(Loss::stopsWork);
    }

    /** The number of missing objects, excluding losses that an operator has accepted. */
    public synchronized long objects() {
        return losses.values().stream()
                .map(Loss::missing)
                .filter(each -> !each.isAccepted())
                .mapToLong(Missing::objects)
                .sum();
    }

    /**
     * For one topic, or for all if the name is empty. Topics appear only as {@code partition TOPIC-NUMBER}, which the permission rules can
     * hide.
     */
    public synchronized List<String> attention(String topic) {
        List<String> sentences = losses.values().stream()
                .filter(each -> topic.isEmpty() || each.topic().equals(topic))
                .sorted(Comparator.comparing((Loss each) -> !each.stopsWork())
                        .thenComparing(Loss::topic)
                        .thenComparingInt(Loss::partition))
                .limit(topic.isEmpty() ? MAX_NAMED : MAX_NAMED_OF_A_TOPIC)
                .map(Losses::sentence)
                .collect(Collectors.toCollection(ArrayList::new));
        if (losses.size() > sentences.size()) {
            sentences.add("Partitions with objects missing from the object store: " + losses.size()
                    + ". Run 'gokafka tiering status --topic NAME' to list them for a topic.");
        }
        if (stopsWork()) {
            sentences.add(
                    "While objects are missing, nothing is deleted from the object store and tiered records stay on local disk. To continue without the missing objects, run 'gokafka tiering resume-deletion'.");
        }
        return sentences;
    }

    private static String sentence(Loss loss) {
        Missing missing = loss.missing();
        return "The object store is missing " + missing.objects() + (missing.objects() == 1 ? " object" : " objects")
                + " for partition " + loss.topic() + "-" + loss.partition() + ", in the offset range "
                + missing.firstOffset() + " to " + (missing.endOffset() - 1)
                + (missing.lostEndOffset() == 0
                        ? ". Those records are still on local disk, and the leader will upload them again when their local retention expires."
                        : ". Restore the objects, or delete the records below offset " + missing.lostEndOffset()
                                + " with 'gokafka topics delete-records'.");
    }
}
