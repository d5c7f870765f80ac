/** Converts the broker's requests to and from gRPC messages, for both client and server. */
@NullMarked
package io.gokafka.transport.grpc.codec;

import org.jspecify.annotations.NullMarked;
