package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.Fetch;
import java.util.OptionalLong;

/** Converts optional numbers such as terms, which are -1 in the API and an unset field in protobuf. */
final class OptionalNumbers {
    private static final long NONE = Fetch.ANY_TERM;

    private OptionalNumbers() {}

    static OptionalLong present(long term) {
        return term == NONE ? OptionalLong.empty() : OptionalLong.of(term);
    }

    static long read(boolean present, long term) {
        return present ? term : NONE;
    }
}
