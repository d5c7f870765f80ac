package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;

/**
 * Changes a topic's settings atomically. They take effect on all replicas within seconds.
 *
 * @param topic the topic
 * @param changes the changes to apply
 * @param replace whether to reset every setting that is not among the changes to its default
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterTopicConfig(String topic, List<Change> changes, boolean replace, boolean validateOnly)
        implements Request<AlterTopicConfig.Result> {
    public AlterTopicConfig {
        changes = List.copyOf(changes);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** What to do with a setting. */
    public enum Operation {
        SET,
        /** Resets the setting to its default. */
        DELETE,
        /** Adds to a list-valued setting. */
        APPEND,
        /** Removes from a list-valued setting. */
        SUBTRACT
    }

    /**
     * A change to one setting.
     *
     * @param name the setting's name
     * @param operation what to do with it
     * @param value the operand; empty for {@link Operation#DELETE}
     */
    public record Change(String name, Operation operation, Optional<String> value) {}

    /** The changes were applied, or passed validation. */
    public record Result() implements Response {}
}
