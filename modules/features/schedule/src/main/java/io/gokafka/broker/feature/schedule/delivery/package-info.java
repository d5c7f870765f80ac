/** Moves due records to their target in transactions. */
@NullMarked
package io.gokafka.broker.feature.schedule.delivery;

import org.jspecify.annotations.NullMarked;
