/**
 * Converts Java records to protobuf messages and back, by the names and types of their components and fields. This package knows no request.
 *
 * <p>The component {@code maxBytes} is the field {@code max_bytes}, or else {@code max_bytes_ms}. Each component needs a field, and each field
 * needs a component.
 *
 * <table>
 *   <caption>Types</caption>
 *   <tr><th>Java<th>protobuf
 *   <tr><td>{@code String}, {@code boolean}, {@code int}, {@code long}, {@code double}, {@code byte[]}<td>the same scalar
 *   <tr><td>{@code int}, {@code long}<td>an {@code optional} number: -1 is not set
 *   <tr><td>an enum<td>an enum {@code GroupState} with constants such as {@code GROUP_STATE_EMPTY}; or a string in upper or lower case
 *   <tr><td>a record<td>a message
 *   <tr><td>{@code Optional}, {@code OptionalInt}, {@code OptionalLong}<td>an {@code optional} field, or a message field
 *   <tr><td>{@code List}, {@code Set}<td>a {@code repeated} field
 *   <tr><td>{@code Map}<td>a {@code map}; or repeated messages with two fields, key and value; or repeated messages with the components of both
 *   <tr><td>a list, set or optional inside a list or optional<td>a message with one field
 * </table>
 *
 * <p>{@link io.gokafka.transport.grpc.codec.derive.Rules} adds types and exceptions.
 */
@NullMarked
package io.gokafka.transport.grpc.codec.derive;

import org.jspecify.annotations.NullMarked;
