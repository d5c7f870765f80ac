/** Validates the schema IDs of records produced to topics that require them. The schema registry is a separate feature. */
@NullMarked
package io.gokafka.broker.feature.validation;

import org.jspecify.annotations.NullMarked;
