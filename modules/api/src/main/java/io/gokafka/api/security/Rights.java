package io.gokafka.api.security;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import java.util.Optional;

/**
 * What a client may do. The broker checks each request by itself. A transport asks only about what it answers without the broker.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
public interface Rights {
    /** Everybody may do everything. */
    Rights ALL = new Rights() {
        @Override
        public boolean has(RequestContext client, Right right) {
            return true;
        }

        @Override
        public Optional<Failure> check(RequestContext client, Right right, String request) {
            return Optional.empty();
        }
    };

    /** Whether a client has a right. Nothing is logged. */
    boolean has(RequestContext client, Right right);

    /** Whether a rule or a setting allows the user anything at all. It is asked for each request, so it must be quick. */
    default boolean hasAny(Session session) {
        return true;
    }

    /** Whether a rule denies a right to a client. A right that no rule names is not denied in this sense. Nothing is logged. */
    default boolean isDenied(RequestContext client, Right right) {
        return false;
    }

    /**
     * Checks a right that a client tries to use, and logs that.
     *
     * @param request the kind of request, for the audit log
     * @return the refusal; empty when it has the right
     */
    Optional<Failure> check(RequestContext client, Right right, String request);
}
