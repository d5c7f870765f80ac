/** Protobuf schemas as text and as descriptors, their compatibility, and their records as JSON. */
@NullMarked
package io.gokafka.schema.formats.protobuf;

import org.jspecify.annotations.NullMarked;
