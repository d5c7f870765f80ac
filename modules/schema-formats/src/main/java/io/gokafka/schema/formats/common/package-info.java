/** What the formats share: bounded JSON, paths of fields, and the findings of a comparison. */
@NullMarked
package io.gokafka.schema.formats.common;

import org.jspecify.annotations.NullMarked;
