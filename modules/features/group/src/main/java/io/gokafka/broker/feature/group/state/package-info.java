/**
 * What is stored of consumer groups: {@code GroupsState} holds the groups of one partition of {@code __consumer_offsets}, and changes only by the
 * {@code GroupRecord}s that are replayed.
 */
@NullMarked
package io.gokafka.broker.feature.group.state;

import org.jspecify.annotations.NullMarked;
