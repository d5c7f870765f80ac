/**
 * The stored state of consumer groups. {@code GroupsState} holds the groups of one {@code __consumer_offsets} partition, and changes only
 * by replaying {@code GroupRecord}s.
 */
@NullMarked
package io.gokafka.broker.feature.group.state;

import org.jspecify.annotations.NullMarked;
