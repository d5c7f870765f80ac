/**
 * Deletes unreferenced objects. The metadata leader lists the store and asks each partition's leader which objects the partition will never
 * list. The backups feature then deletes those that no backup references.
 *
 * <p>After a recovery a list may have been rolled back, and an unlisted object may be the only copy of its records, so nothing in that
 * partition is deleted until an operator agrees. The markers for this state are objects too, so they survive another recovery.
 */
@NullMarked
package io.gokafka.broker.feature.tiering.sweep;

import org.jspecify.annotations.NullMarked;
