package io.gokafka.api.request;

/**
 * Deletes a link, keeping its promoted topics. Fails with {@code UNKNOWN_LINK}.
 *
 * @param deleteCopies whether to delete the mirror topics too; otherwise a link that still has any cannot be deleted
 */
public record DeleteLink(String name, boolean deleteCopies) implements Request<DeleteLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The link was deleted. */
    public record Result() implements Response {}
}
