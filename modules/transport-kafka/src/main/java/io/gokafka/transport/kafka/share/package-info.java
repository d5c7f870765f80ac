/** Fetches and acknowledgements of share groups (KIP-932). The broker's core keeps the sessions. The other APIs of share groups are in {@code group}. */
@NullMarked
package io.gokafka.transport.kafka.share;

import org.jspecify.annotations.NullMarked;
