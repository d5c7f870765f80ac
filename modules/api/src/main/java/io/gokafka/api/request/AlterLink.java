package io.gokafka.api.request;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Changes a link; what is empty stays as it is. Fails with {@code UNKNOWN_LINK}.
 *
 * @param source other addresses or credentials of the same source cluster. They are tried first
 * @param scope what is copied from now on. Topics that are copies already go on being copied
 * @param bytesPerSecond the most that the link reads from the source; 0 for no limit
 */
public record AlterLink(
        String name, Optional<SourceContact> source, Optional<LinkScope> scope, OptionalLong bytesPerSecond)
        implements Request<AlterLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change is stored. */
    public record Result() implements Response {}
}
