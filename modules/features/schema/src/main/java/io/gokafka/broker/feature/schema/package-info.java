/**
 * The schema registry. Its state is on the one partition of {@code __schemas}, which is created by the first change.
 *
 * <p>A request passes {@code SchemaRules} (rights) and {@code SchemaHandlers}. {@code RegistryLeader} takes the request to the partition's
 * leader. There, {@code Registrar} parses and compares schemas off the state's thread, and the package {@code decision} decides on that
 * thread. Only a look-up of an id that the broker knows stays local ({@code KnownSchemas}). The package {@code rest} turns Confluent's
 * REST API into the same requests.
 */
@NullMarked
package io.gokafka.broker.feature.schema;

import org.jspecify.annotations.NullMarked;
