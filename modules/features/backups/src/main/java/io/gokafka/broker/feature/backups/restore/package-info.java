/**
 * Restores backups. A restore writes nothing to the store except its hold. Every step is idempotent, so any broker can continue where
 * another stopped.
 *
 * <ol>
 *   <li>{@code RestoreChecks} rejects a restore that is bound to fail, before anything changes.
 *   <li>The metadata leader creates the topics as mirror topics and imports the state ({@link
 *       io.gokafka.broker.feature.backups.restore.RestoreJob}).
 *   <li>Each partition leader appends the records at their original offsets and aborts open transactions ({@link
 *       io.gokafka.broker.feature.backups.restore.LogRestores}).
 *   <li>A single metadata change completes the restore, and makes all of its topics available to clients at once.
 * </ol>
 */
@NullMarked
package io.gokafka.broker.feature.backups.restore;

import org.jspecify.annotations.NullMarked;
