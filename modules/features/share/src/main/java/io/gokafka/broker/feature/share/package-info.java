/**
 * Record delivery for share groups: sessions, locks, acknowledgements and their stored state. {@code docs/development/queue-internals.md}
 * describes the design.
 */
@NullMarked
package io.gokafka.broker.feature.share;

import org.jspecify.annotations.NullMarked;
