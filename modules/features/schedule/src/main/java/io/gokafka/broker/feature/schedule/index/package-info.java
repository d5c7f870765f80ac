/** The waiting records of a partition, as the partition's leader derives them from the log. */
@NullMarked
package io.gokafka.broker.feature.schedule.index;

import org.jspecify.annotations.NullMarked;
