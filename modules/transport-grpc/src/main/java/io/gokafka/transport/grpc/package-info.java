/** The plugin's entry points: the server and client providers. */
@NullMarked
package io.gokafka.transport.grpc;

import org.jspecify.annotations.NullMarked;
