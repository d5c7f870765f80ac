package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/** The response to an {@link InternalRequest}. */
@Internal
public non-sealed interface InternalResponse extends Response {}
