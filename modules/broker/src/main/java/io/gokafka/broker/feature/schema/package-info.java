/** The schema registry. */
@NullMarked
package io.gokafka.broker.feature.schema;

import org.jspecify.annotations.NullMarked;
