/** The contract of a schema format. */
@NullMarked
package io.gokafka.tck.schema;

import org.jspecify.annotations.NullMarked;
