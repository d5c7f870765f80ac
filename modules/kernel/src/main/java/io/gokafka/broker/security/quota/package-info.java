/** How much a client may do: bytes and requests a second, and connections from one address. */
@NullMarked
package io.gokafka.broker.security.quota;

import org.jspecify.annotations.NullMarked;
