package io.gokafka.api.request;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Changes a link. Empty components are left unchanged. Fails with {@code UNKNOWN_LINK}.
 *
 * @param source new addresses or credentials for the same source cluster, which are tested first
 * @param scope what to mirror from now on; existing mirror topics continue to be mirrored
 * @param bytesPerSecond the maximum rate at which the link reads from the source; 0 for no limit
 */
public record AlterLink(
        String name, Optional<SourceContact> source, Optional<LinkScope> scope, OptionalLong bytesPerSecond)
        implements Request<AlterLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change has been committed. */
    public record Result() implements Response {}
}
