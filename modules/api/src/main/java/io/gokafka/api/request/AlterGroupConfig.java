package io.gokafka.api.request;

import java.util.List;

/**
 * Changes the settings of a consumer group, which need not exist yet. The changes are applied atomically.
 *
 * @param group the group's name
 * @param changes the changes to apply
 * @param replace whether to reset every setting that is not among the changes to its default
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterGroupConfig(
        String group, List<AlterTopicConfig.Change> changes, boolean replace, boolean validateOnly)
        implements Request<AlterGroupConfig.Result> {
    public AlterGroupConfig {
        changes = List.copyOf(changes);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The changes were applied, or passed validation. */
    public record Result() implements Response {}
}
