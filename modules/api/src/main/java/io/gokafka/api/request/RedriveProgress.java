package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which letters in one partition of a dead-letter topic were sent back. The progress is a committed offset of the consumer group {@link #groupOf},
 * whose offsets do not expire. The offset's metadata lists the later letters that were sent singly, as {@code sent 5,7}. Immutable.
 *
 * @param offset all letters before this offset are done
 * @param sent the offsets of later letters that were sent
 */
public record RedriveProgress(long offset, Set<Long> sent) {
    private static final String SUFFIX = ".redrive";
    private static final String LIST = "sent ";

    public RedriveProgress {
        sent = sent.stream().filter(each -> each >= offset).collect(Collectors.toUnmodifiableSet());
    }

    /** The name of the consumer group, and of the transactional id, for a share group. */
    public static String groupOf(String shareGroup) {
        return shareGroup + SUFFIX;
    }

    /** Whether a consumer group keeps the progress of a share group. */
    public static boolean isKeptBy(String consumerGroup) {
        return consumerGroup.endsWith(SUFFIX);
    }

    /** Reads the progress of a partition from a group's offsets. */
    public static RedriveProgress of(Map<TopicPartition, CommittedOffset> offsets, TopicPartition letters) {
        CommittedOffset stored = offsets.getOrDefault(letters, CommittedOffset.of(0));
        String list = stored.metadata().startsWith(LIST) ? stored.metadata().substring(LIST.length()) : "";
        return new RedriveProgress(
                Math.max(0, stored.offset()),
                Stream.of(list.split(","))
                        .filter(each -> each.matches("\\d{1,18}"))
                        .map(Long::valueOf)
                        .collect(Collectors.toSet()));
    }

    /** Whether the letter at an offset was sent or passed over. */
    public boolean isDone(long letter) {
        return letter < offset || sent.contains(letter);
    }

    /** The progress after all letters before an offset. */
    public RedriveProgress upTo(long next) {
        return new RedriveProgress(Math.max(offset, next), sent);
    }

    /** The progress after one more letter. */
    public RedriveProgress with(long letter) {
        Set<Long> all = new HashSet<>(sent);
        all.add(letter);
        return new RedriveProgress(offset, all);
    }

    /**
     * The offset to commit.
     *
     * @throws RequestException {@code INVALID_REQUEST} when the list does not fit
     */
    public CommittedOffset toOffset() {
        long next = offset;
        while (sent.contains(next)) {
            next++;
        }
        Set<Long> later = upTo(next).sent;
        String list = later.isEmpty()
                ? ""
                : later.stream().sorted().map(String::valueOf).collect(Collectors.joining(",", LIST, ""));
        if (list.length() > CommittedOffset.MAX_METADATA) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "no more single dead letters can be remembered as sent: send the older letters by 'gokafka queues redrive', or delete them by 'gokafka topics delete-records'");
        }
        return new CommittedOffset(next, list, 0);
    }
}
