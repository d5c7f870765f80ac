package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * Carries a request that only brokers send each other. A transport passes the name and the bytes on unchanged, and never repeats the call. The
 * names and their formats are no API. A broker that does not know the name answers {@link ErrorCode#UNSUPPORTED}.
 *
 * @param name the kind of the carried request
 * @param data the carried request; shared, and never changed
 */
@Internal
public record InternalCall(String name, byte[] data) implements Request<InternalCall.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * Carries the answer.
     *
     * @param data shared, and never changed
     */
    public record Result(byte[] data) implements Response {}
}
