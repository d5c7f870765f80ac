/**
 * The limits that an operator sets for a topic prefix. The metadata has one {@code Prefix} record per prefix.
 *
 * <p>{@code LimitRules} checks partitions, retention and replication while the metadata leader decides a change, so those limits are exact.
 *
 * <p>Bytes are measured. The metadata leader totals the sizes that partition leaders report ({@code SizePoller}), and commits a record when
 * a prefix becomes full or has room again. Brokers reject batches based on that record alone ({@code FullPrefixGate}), so a full prefix
 * stays full through restarts and elections.
 */
@NullMarked
package io.gokafka.broker.feature.prefix;

import org.jspecify.annotations.NullMarked;
