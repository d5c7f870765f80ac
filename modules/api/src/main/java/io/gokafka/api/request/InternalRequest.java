package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * A request that only brokers send each other. The request types are not part of the API.
 *
 * @param <R> the response type
 */
@Internal
public non-sealed interface InternalRequest<R extends Response> extends Request<R> {}
