/**
 * Tiered storage. The kernel keeps each partition's list of objects, and this feature uploads ({@code upload}), reads ({@code read}) and
 * deletes them ({@code sweep}). It shares the backups feature's object store, so backups reference tiered objects without uploading them
 * again.
 */
@NullMarked
package io.gokafka.broker.feature.tiering;

import org.jspecify.annotations.NullMarked;
