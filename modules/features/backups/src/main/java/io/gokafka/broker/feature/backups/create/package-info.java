/**
 * Takes backups. The metadata leader runs the {@link io.gokafka.broker.feature.backups.create.BackupJob}, and partition leaders upload the
 * records ({@link io.gokafka.broker.feature.backups.create.PinnedLogs}).
 *
 * <ol>
 *   <li>{@code CutTaker} takes a consistent cut: all group positions, then all log end offsets, with no transaction committing in between.
 *   <li>{@code ObjectPlan} decides which objects from earlier backups to reuse, and {@code Uploads} uploads the rest.
 *   <li>{@code BackupRun} writes the manifest last. A backup does not exist without it.
 *   <li>{@code Cleanup} deletes old manifests and unreferenced objects.
 * </ol>
 *
 * <p>After any failure, the run takes a new cut and keeps the objects that it has uploaded.
 */
@NullMarked
package io.gokafka.broker.feature.backups.create;

import org.jspecify.annotations.NullMarked;
