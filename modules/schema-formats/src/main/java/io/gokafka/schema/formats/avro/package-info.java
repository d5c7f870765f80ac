/** Avro schemas, their compatibility, and their records as JSON. */
@NullMarked
package io.gokafka.schema.formats.avro;

import org.jspecify.annotations.NullMarked;
