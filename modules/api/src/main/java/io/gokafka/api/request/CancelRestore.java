package io.gokafka.api.request;

import java.util.UUID;

/**
 * Ends the running restore, and deletes its topics. Restored schemas, users, ACLs, quotas and settings stay.
 *
 * @param id that of the restore
 */
public record CancelRestore(UUID id) implements Request<CancelRestore.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The topics are deleted. */
    public record Result() implements Response {}
}
