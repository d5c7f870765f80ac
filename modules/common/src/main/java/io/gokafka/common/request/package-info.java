/** Requests that only brokers send each other. Define a new one as a {@code PeerRequest} in its own module instead. */
@NullMarked
package io.gokafka.common.request;

import org.jspecify.annotations.NullMarked;
