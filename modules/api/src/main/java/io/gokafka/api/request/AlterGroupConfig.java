package io.gokafka.api.request;

import java.util.List;

/**
 * Changes settings of a consumer group, which need not exist yet. All changes are made, or none. Fails with {@code UNSUPPORTED} while a
 * broker of the cluster is of a version that does not know such settings.
 *
 * @param group the group's name
 * @param changes what to change
 * @param replace whether every setting that is not among the changes goes back to its default
 * @param validateOnly only say whether it could be done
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

    /** They are changed, or could be. */
    public record Result() implements Response {}
}
