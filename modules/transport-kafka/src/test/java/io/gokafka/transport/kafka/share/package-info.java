/** Fetches and acknowledgements of share groups. */
@NullMarked
package io.gokafka.transport.kafka.share;

import org.jspecify.annotations.NullMarked;
