package io.gokafka.api.request;

/**
 * Creates a link. The source's topics appear here as read-only mirror topics within seconds. Fails with {@code LINK_EXISTS}, with {@code
 * SOURCE_FAILED}, or with {@code INVALID_REQUEST} when {@link CheckLink} finds an obstacle.
 *
 * @param name 1 to 64 of the characters {@code A-Z a-z 0-9 . _ -}
 * @param bytesPerSecond the maximum rate at which the link reads from the source; 0 for no limit
 */
public record CreateLink(String name, SourceContact source, LinkScope scope, long bytesPerSecond)
        implements Request<CreateLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The link was created, with this plan of what to mirror. */
    public record Result(CheckLink.Result plan) implements Response {}
}
