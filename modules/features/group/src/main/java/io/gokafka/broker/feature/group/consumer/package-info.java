/**
 * The consumer protocol (KIP-848): who belongs to a group, and how members get from one assignment to the next. All of it decides by values; what is
 * decided are {@code GroupRecord}s.
 */
@NullMarked
package io.gokafka.broker.feature.group.consumer;

import org.jspecify.annotations.NullMarked;
