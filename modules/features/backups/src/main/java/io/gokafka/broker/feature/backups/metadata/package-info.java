/** The metadata state of backups, restores and the object store, and the restrictions that a restore imposes. */
@NullMarked
package io.gokafka.broker.feature.backups.metadata;

import org.jspecify.annotations.NullMarked;
