/** Discovers brokers and leaders, routes requests to them, and retries. Not for use by applications. */
@NullMarked
package io.gokafka.client.cluster;

import org.jspecify.annotations.NullMarked;
