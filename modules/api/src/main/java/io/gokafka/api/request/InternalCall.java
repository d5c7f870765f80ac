package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * Carries an inter-broker request. A transport passes the name and bytes through unchanged, and never retries the call. The names and their
 * formats are not a public API. A broker that does not know the name responds with {@link ErrorCode#UNSUPPORTED}.
 *
 * @param name the type of the enclosed request
 * @param data the enclosed request; shared, and never modified
 */
@Internal
public record InternalCall(String name, byte[] data) implements Request<InternalCall.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * Carries the response.
     *
     * @param data shared, and never modified
     */
    public record Result(byte[] data) implements Response {}
}
