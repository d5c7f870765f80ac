/** Threads for CPU work, and ways to hand work between threads. */
@NullMarked
package io.gokafka.common.thread;

import org.jspecify.annotations.NullMarked;
