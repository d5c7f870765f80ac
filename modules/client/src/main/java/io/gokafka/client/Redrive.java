package io.gokafka.client;

import io.gokafka.common.topic.RedriveProgress;
import java.util.List;
import java.util.Optional;

/**
 * Describes how {@link Queues#redrive} sends a share group's dead letters back. Each one becomes a new record in the partition that it came
 * from, with the original key, value and headers. A dead letter that has only headers is completed from the original record.
 *
 * <p>The records and the progress are written in transactions, so a repeated redrive resumes after the dead letters that were already sent.
 * The progress is stored as the offsets of the consumer group {@link #progressGroup}. Dead letters are never deleted.
 *
 * {@snippet :
 * long sendBack(GokafkaClient client) {
 *     return client.queues().redrive(Redrive.of("billing").withTarget("orders.billing-retry")).sent();
 * }
 * }
 *
 * @param group the share group; other groups' dead letters in the same topic are skipped
 * @param source the dead-letter topic; empty for the one in the group's settings
 * @param target the topic to send the records to; empty for the topic that each came from
 * @param isForced whether to send records back even to a topic that other groups read, which then get them a second time, or to a compacted
 *     topic, where they replace newer values. It also allows dead letters that name a topic in which the group has no offsets
 * @param isDryRun whether to only count the dead letters
 */
public record Redrive(
        String group, Optional<String> source, Optional<String> target, boolean isForced, boolean isDryRun) {
    /** Throws {@link IllegalArgumentException} if the group name is empty. */
    public Redrive {
        Require.that(!group.isEmpty(), "group must not be empty: specify the share group name");
    }

    /** Sends all new dead letters of a group back to where they came from. */
    public static Redrive of(String group) {
        return new Redrive(group, Optional.empty(), Optional.empty(), false, false);
    }

    /** A copy that reads from a different dead-letter topic. */
    public Redrive withSource(String topic) {
        return new Redrive(group, Optional.of(topic), target, isForced, isDryRun);
    }

    /** A copy that sends the records to a different topic. */
    public Redrive withTarget(String topic) {
        return new Redrive(group, source, Optional.of(topic), isForced, isDryRun);
    }

    /** A copy that is or is not forced. */
    public Redrive withForce(boolean force) {
        return new Redrive(group, source, target, force, isDryRun);
    }

    /** A copy that is or is not a dry run. */
    public Redrive withDryRun(boolean dryRun) {
        return new Redrive(group, source, target, isForced, dryRun);
    }

    /** The consumer group that stores the progress. The transactional ID has the same name. */
    public String progressGroup() {
        return RedriveProgress.groupOf(group);
    }

    /**
     * What a redrive did, or would do.
     *
     * @param source the dead-letter topic
     * @param sent the number of records written
     * @param duplicates the number of dead letters skipped because the redrive had already sent their record
     * @param missing the number of header-only dead letters whose original record has been deleted. They stay in the dead-letter topic, and
     *     are not retried
     * @param firstMissing the original positions of the first ten missing records, such as {@code orders-0@17}
     */
    public record Result(String source, long sent, long duplicates, long missing, List<String> firstMissing) {
        public Result {
            firstMissing = List.copyOf(firstMissing);
        }
    }
}
