/** Partition assignors, as pure functions. */
@NullMarked
package io.gokafka.broker.feature.group.assign;

import org.jspecify.annotations.NullMarked;
