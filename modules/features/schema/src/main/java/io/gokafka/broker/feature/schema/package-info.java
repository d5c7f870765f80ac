/**
 * The schema registry. Its state is in the single partition of {@code __schemas}, which the first change creates.
 *
 * <p>A request passes {@code SchemaRules} (permissions) and {@code SchemaHandlers}, and {@code RegistryLeader} takes it to the partition's
 * leader. There, {@code Registrar} parses and compares schemas off the state's thread, and the {@code decision} package decides on that
 * thread. Only a lookup of an ID that the broker already knows stays local ({@code KnownSchemas}). The {@code rest} package translates
 * Confluent's REST API into the same requests.
 */
@NullMarked
package io.gokafka.broker.feature.schema;

import org.jspecify.annotations.NullMarked;
