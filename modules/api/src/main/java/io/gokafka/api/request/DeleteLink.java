package io.gokafka.api.request;

/**
 * Deletes a link. Promoted topics stay. Fails with {@code UNKNOWN_LINK}.
 *
 * @param deleteCopies whether the topics that are not promoted are deleted too. Without it, a link that has such topics is not deleted
 */
public record DeleteLink(String name, boolean deleteCopies) implements Request<DeleteLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The link is deleted. */
    public record Result() implements Response {}
}
