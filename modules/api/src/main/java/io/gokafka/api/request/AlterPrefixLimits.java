package io.gokafka.api.request;

import java.util.List;
import java.util.Map;

/**
 * Changes the limits of one prefix of topics. All changes are made, or none. The change is durable when it is answered. No topic is changed, and no
 * record is deleted, even if the topics are beyond the new limits.
 *
 * <p>Needs the right {@code ALTER} on the cluster. Fails with {@link ErrorCode#INVALID_REQUEST} for a wrong prefix or value, and with {@link
 * ErrorCode#UNSUPPORTED} while a broker has an earlier version.
 *
 * @param prefix how the topics' names begin, such as {@code shop.}; empty for all topics. A topic is under the limits of each prefix of its name
 * @param set new limits; other limits stay
 * @param remove limits to take away
 * @param validateOnly only say whether it could be done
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

    /** The limits are changed, or could be. */
    public record Result() implements Response {}
}
