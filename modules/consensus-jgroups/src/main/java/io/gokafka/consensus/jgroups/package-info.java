/**
 * The plugin {@code consensus=jgroups-raft}: the protocols {@code RAFT} and {@code ELECTION} of JGroups-raft run each group.
 * {@code docs/development/consensus-jgroups-raft.md} lists the guards, and says why each one is needed.
 *
 * <p>Read in this order:
 *
 * <ol>
 *   <li>{@code Group} feeds the library with messages and proposals, and reports what comes out.
 *   <li>{@code GuardedRaft}, {@code GuardedFollower} and {@code GuardedElection} are the subclasses that keep the library safe.
 *   <li>{@code StoreLog} is the library's {@code Log} on the storage SPI.
 *   <li>{@code Followers}, {@code LeaderSearch}, {@code Confirmations}, {@code Refill} and {@code PlannedTerms} add what the library lacks.
 * </ol>
 */
@NullMarked
package io.gokafka.consensus.jgroups;

import org.jspecify.annotations.NullMarked;
