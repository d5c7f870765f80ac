/** Deadlines on the monotonic clock. */
@NullMarked
package io.gokafka.common.time;

import org.jspecify.annotations.NullMarked;
