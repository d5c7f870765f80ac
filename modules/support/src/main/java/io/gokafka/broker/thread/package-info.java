/** Recurring background work. */
@NullMarked
package io.gokafka.broker.thread;

import org.jspecify.annotations.NullMarked;
