package io.gokafka.transport.kafka.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;

/** Checks that a coordinator's API answers a passing failure with an error after which Java's client, librdkafka and franz-go try again. */
public final class PassingErrors {

    /** What an outage, a change of leaders, an overload or an unknown outcome makes of a request. */
    private static final List<ErrorCode> PASSING = List.of(
            ErrorCode.NOT_LEADER,
            ErrorCode.NO_LEADER,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.INDETERMINATE,
            ErrorCode.OVERLOADED,
            ErrorCode.UNAVAILABLE,
            ErrorCode.TIMEOUT,
            ErrorCode.FENCED_TERM,
            ErrorCode.UNKNOWN_TERM,
            ErrorCode.UNKNOWN_TOPIC,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.STORAGE_ERROR,
            ErrorCode.DISK_FULL);

    private static final Set<Errors> RETRIED =
            Set.of(Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS);

    private PassingErrors() {}

    /** Checks all versions of an API, with each passing failure and with a broker that is starting. */
    public static void assertRetried(
            ApiKeys key, Function<Asked, List<Api<?>>> apis, Function<Short, ApiMessage> request) {
        PASSING.forEach(code ->
                assertRetried(code.name(), Wire.find(apis.apply(new Asked().failing(code)), key), request));
        assertRetried("a start", Wire.find(apis.apply(new Asked().starting()), key), request);
    }

    private static void assertRetried(String cause, Api<ApiMessage> api, Function<Short, ApiMessage> request) {
        for (short version = api.oldest(); version <= api.newest(); version++) {
            ApiMessage answer = Wire.call(api, request.apply(version), version);
            Set<Errors> errors = new HashSet<>(AbstractResponse.parseResponse(
                            api.key(), MessageUtil.toByteBufferAccessor(answer, version), version)
                    .errorCounts()
                    .keySet());
            errors.remove(Errors.NONE);
            String what = api.key() + " v" + version + " after " + cause + ": " + errors;
            assertFalse(errors.isEmpty(), what);
            assertTrue(RETRIED.containsAll(errors), what);
        }
    }
}
