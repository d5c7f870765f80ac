/** A partition's pending records, which its leader derives from the log. */
@NullMarked
package io.gokafka.broker.feature.schedule.index;

import org.jspecify.annotations.NullMarked;
