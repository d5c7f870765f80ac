package io.gokafka.api.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether several new or changed topics would together fit their prefixes' limits, without changing anything. A tool calls this
 * before a series of requests so that it leaves nothing half created.
 *
 * @param changes limit changes to treat as already applied; if there are any, the request requires {@code DESCRIBE} permission on the
 *     cluster
 * @param topics the topics, each at most once; those that the user may not describe are not checked
 */
public record CheckPrefixLimits(List<AlterPrefixLimits> changes, List<Topic> topics)
        implements Request<CheckPrefixLimits.Result> {
    public CheckPrefixLimits {
        changes = List.copyOf(changes);
        topics = List.copyOf(topics);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The desired state of a topic.
     *
     * @param partitions 0 for the current count, or for the default if the topic is new
     * @param replicationFactor applies to a new topic; 0 for the default
     * @param configs the settings to set on the topic
     * @param replace whether to remove the topic's other settings
     */
    public record Topic(
            String name, int partitions, int replicationFactor, Map<String, String> configs, boolean replace) {
        public Topic {
            configs = Map.copyOf(configs);
        }
    }

    /** A topic that exceeds a limit, with the error message that its request would get. */
    public record Violation(String topic, String message) {
        /** The command that every such message suggests. */
        public static final String REMEDY = "gokafka limits set";

        /** Whether a prefix limit caused this failure. The broker's memory limits use the same error code. */
        public static boolean isCauseOf(Failure failure) {
            return failure.code() == ErrorCode.STATE_LIMIT_REACHED
                    && failure.message().contains(": " + REMEDY + " '");
        }
    }

    /** The first topic that exceeds a limit; empty if all of them fit. */
    public record Result(Optional<Violation> violation) implements Response {}
}
