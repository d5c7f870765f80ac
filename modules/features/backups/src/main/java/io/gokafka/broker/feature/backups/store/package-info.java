/** Reads and writes the objects that make up backups. {@code docs/reference/backup-format.md} describes them. */
@NullMarked
package io.gokafka.broker.feature.backups.store;

import org.jspecify.annotations.NullMarked;
