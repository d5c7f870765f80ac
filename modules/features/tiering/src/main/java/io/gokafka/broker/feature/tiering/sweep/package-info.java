/**
 * Deletes the objects that nothing needs. The metadata's leader lists the store, and has each partition's leader say which objects the partition
 * will never list. The feature backups then deletes those of the objects that no backup has.
 *
 * <p>After a recovery a list may have gone back, and an unlisted object may be the only copy of its records. Nothing of that partition is deleted
 * until an operator agrees. The marks of that state are objects too, so the marks survive a further recovery.
 */
@NullMarked
package io.gokafka.broker.feature.tiering.sweep;

import org.jspecify.annotations.NullMarked;
