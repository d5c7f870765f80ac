/** Checks the schema ids of the records that are produced to topics which demand them. The schema registry is another feature. */
@NullMarked
package io.gokafka.broker.feature.validation;

import org.jspecify.annotations.NullMarked;
