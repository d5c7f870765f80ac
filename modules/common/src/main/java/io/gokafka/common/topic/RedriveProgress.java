package io.gokafka.common.topic;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tracks which dead letters in one partition of a dead-letter topic have been redriven. The progress is stored as a committed offset of the
 * consumer group {@link #groupOf}, whose offsets do not expire. The offset's metadata lists the dead letters that were redriven
 * individually, as in {@code sent 5:x1f,7:9ab}. Immutable.
 *
 * @param offset the offset before which all dead letters are done
 * @param sent the {@linkplain DeadLetter#fingerprint fingerprints} of the individually redriven dead letters, keyed by offset
 */
public record RedriveProgress(long offset, Map<Long, String> sent) {
    private static final String SUFFIX = ".redrive";
    private static final String LIST = "sent ";
    private static final Pattern ENTRY = Pattern.compile("(\\d{1,18}):(\\w*)");

    public RedriveProgress {
        sent = Map.copyOf(sent);
    }

    /** The consumer group name and transactional ID with which a share group's dead letters are redriven. */
    public static String groupOf(String shareGroup) {
        return shareGroup + SUFFIX;
    }

    /** Whether a consumer group stores a share group's redrive progress. */
    public static boolean isProgressGroup(String consumerGroup) {
        return consumerGroup.endsWith(SUFFIX);
    }

    /** Reads the progress of a partition from a group's offsets. */
    public static RedriveProgress of(Map<TopicPartition, CommittedOffset> offsets, TopicPartition letters) {
        CommittedOffset stored = offsets.getOrDefault(letters, CommittedOffset.of(0));
        String list = stored.metadata().startsWith(LIST) ? stored.metadata().substring(LIST.length()) : "";
        return new RedriveProgress(
                Math.max(0, stored.offset()),
                ENTRY.matcher(list)
                        .results()
                        .collect(Collectors.toMap(
                                each -> Long.valueOf(each.group(1)), each -> each.group(2), (first, _) -> first)));
    }

    /** The offset to store for an operator's reset. Unless it rewinds, individually redriven dead letters still count as sent. */
    public static CommittedOffset afterReset(CommittedOffset stored, CommittedOffset reset) {
        return reset.metadata().isEmpty()
                        && reset.offset() >= stored.offset()
                        && stored.metadata().startsWith(LIST)
                ? new CommittedOffset(reset.offset(), stored.metadata(), reset.commitTime(), reset.term())
                : reset;
    }

    /** Whether the dead letter at an offset was redriven or skipped. */
    public boolean isDone(long letter) {
        return letter < offset || sent.containsKey(letter);
    }

    /** Whether a dead letter for the same record was redriven individually. A leader change may write a dead letter twice. */
    public boolean hasSentRecordOf(DeadLetter letter) {
        return !sent.isEmpty() && letter.topicId().isPresent() && sent.containsValue(letter.fingerprint());
    }

    /** Drops the individual entries below the offset. */
    public RedriveProgress withoutPassed() {
        return new RedriveProgress(offset, new TreeMap<>(sent).tailMap(offset));
    }

    /** The progress once all dead letters before an offset are done. */
    public RedriveProgress upTo(long next) {
        return new RedriveProgress(Math.max(offset, next), sent);
    }

    /** The progress after redriving one more dead letter. */
    public RedriveProgress with(long at, DeadLetter letter) {
        Map<Long, String> all = new HashMap<>(sent);
        all.put(at, letter.fingerprint());
        return new RedriveProgress(offset, all);
    }

    /**
     * The offset to commit. If the list is too long, entries below that offset are dropped.
     *
     * @throws RequestException {@code INVALID_REQUEST} if the list still does not fit
     */
    public CommittedOffset toOffset() {
        long next = offset;
        while (sent.containsKey(next)) {
            next++;
        }
        NavigableMap<Long, String> kept = new TreeMap<>(sent);
        while (text(kept).length() > CommittedOffset.MAX_METADATA) {
            if (kept.pollFirstEntry().getKey() >= next) {
                throw new RequestException(
                        ErrorCode.INVALID_REQUEST,
                        "cannot track any more individually redriven dead letters: redrive the older ones with 'gokafka queues redrive', or delete them with 'gokafka topics delete-records'");
            }
        }
        return new CommittedOffset(next, text(kept), 0);
    }

    private static String text(Map<Long, String> letters) {
        return letters.isEmpty()
                ? ""
                : letters.entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue())
                        .collect(Collectors.joining(",", LIST, ""));
    }
}
