package io.gokafka.api.request;

import java.util.List;
import java.util.Map;

/**
 * Changes the limits of one topic prefix. The changes are atomic, and durable once the response arrives. No topic is changed and no record
 * is deleted, even if the topics exceed the new limits.
 *
 * <p>Requires {@code ALTER} permission on the cluster. Fails with {@link ErrorCode#INVALID_REQUEST} for an invalid prefix or value.
 *
 * @param prefix the topic name prefix, such as {@code shop.}; empty for all topics. A topic is subject to the limits of every prefix of its
 *     name
 * @param set the limits to set; others are left unchanged
 * @param remove the limits to remove
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterPrefixLimits(
        String prefix, Map<PrefixLimit, Long> set, List<PrefixLimit> remove, boolean validateOnly)
        implements Request<AlterPrefixLimits.Result> {
    public AlterPrefixLimits {
        set = Map.copyOf(set);
        remove = List.copyOf(remove);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The changes were applied, or passed validation. */
    public record Result() implements Response {}
}
