package io.gokafka.api.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says whether several new or changed topics together fit the limits of their prefixes. Changes nothing. A tool asks this before the first of
 * several requests, so that the tool leaves nothing half created. A broker of an earlier version answers {@link ErrorCode#UNSUPPORTED}.
 *
 * @param changes changes of limits that count as made. With any change, the request needs the right {@code DESCRIBE} on the cluster
 * @param topics each name once. The topics that the user may not describe are not checked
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
     * A topic as it shall be.
     *
     * @param partitions 0 for the present number, or for the default of a new topic
     * @param replicationFactor of a new topic; 0 for the default
     * @param configs settings that are set for the topic
     * @param replace whether the topic loses its other settings
     */
    public record Topic(
            String name, int partitions, int replicationFactor, Map<String, String> configs, boolean replace) {
        public Topic {
            configs = Map.copyOf(configs);
        }
    }

    /** A topic that does not fit, with the message that its request would get. */
    public record Violation(String topic, String message) {
        /** The command that each such message names. */
        public static final String REMEDY = "gokafka limits set";

        /** Whether a limit of a prefix has refused a request. The limits of a broker's memory have the same code. */
        public static boolean isCauseOf(Failure failure) {
            return failure.code() == ErrorCode.STATE_LIMIT_REACHED
                    && failure.message().contains(": " + REMEDY + " '");
        }
    }

    /** The first topic that does not fit; empty when all topics fit. */
    public record Result(Optional<Violation> violation) implements Response {}
}
