/** What backups keep in an object store, and how they read and write it. {@code docs/reference/backup-format.md} describes the objects. */
@NullMarked
package io.gokafka.broker.feature.backups.store;

import org.jspecify.annotations.NullMarked;
