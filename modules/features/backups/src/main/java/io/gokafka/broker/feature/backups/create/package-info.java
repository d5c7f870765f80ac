/**
 * Makes backups. The metadata's leader runs the {@link io.gokafka.broker.feature.backups.create.BackupJob}, and the leaders of the partitions
 * upload the records ({@link io.gokafka.broker.feature.backups.create.PinnedLogs}).
 *
 * <ol>
 *   <li>{@code CutTaker} notes one moment: the positions of all groups, and then the ends of all logs. No transaction is committed meanwhile.
 *   <li>{@code ObjectPlan} decides which objects of earlier backups still serve, and {@code Uploads} adds the rest.
 *   <li>{@code BackupRun} writes the point last. A backup without its point does not exist.
 *   <li>{@code Cleanup} deletes old points, and the objects that no point needs.
 * </ol>
 *
 * <p>After any failure the run notes a new moment, and keeps the objects that it has uploaded.
 */
@NullMarked
package io.gokafka.broker.feature.backups.create;

import org.jspecify.annotations.NullMarked;
