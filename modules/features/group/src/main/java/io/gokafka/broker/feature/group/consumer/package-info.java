/**
 * The consumer protocol (KIP-848): group membership, and how members move from one assignment to the next. All decisions are functions that
 * return {@code GroupRecord}s.
 */
@NullMarked
package io.gokafka.broker.feature.group.consumer;

import org.jspecify.annotations.NullMarked;
