/**
 * Who reads what: assignors, as functions over values.
 */
@NullMarked
package io.gokafka.broker.feature.group.assign;

import org.jspecify.annotations.NullMarked;
