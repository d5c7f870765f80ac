/** The bytes of tiered objects, and the calls of the object store. {@code docs/reference/backup-format.md} describes the bytes. */
@NullMarked
package io.gokafka.broker.feature.tiering.store;

import org.jspecify.annotations.NullMarked;
