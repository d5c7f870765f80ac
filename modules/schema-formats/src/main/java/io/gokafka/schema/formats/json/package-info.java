/** JSON Schemas, their compatibility, and the validation of records. */
@NullMarked
package io.gokafka.schema.formats.json;

import org.jspecify.annotations.NullMarked;
