package io.gokafka.api.request;

import java.util.UUID;

/**
 * Cancels the running restore and deletes its topics. Restored schemas, users, ACLs, quotas and settings are kept.
 *
 * @param id the restore's ID
 */
public record CancelRestore(UUID id) implements Request<CancelRestore.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The topics were deleted. */
    public record Result() implements Response {}
}
