/** The format of tiered objects, and access to the object store. {@code docs/reference/backup-format.md} describes the format. */
@NullMarked
package io.gokafka.broker.feature.tiering.store;

import org.jspecify.annotations.NullMarked;
