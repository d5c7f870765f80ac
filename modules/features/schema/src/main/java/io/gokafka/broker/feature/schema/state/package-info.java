/** The replicated state of the schema registry, and its records. Replay never parses a schema, so no library can stop a replica. */
@NullMarked
package io.gokafka.broker.feature.schema.state;

import org.jspecify.annotations.NullMarked;
