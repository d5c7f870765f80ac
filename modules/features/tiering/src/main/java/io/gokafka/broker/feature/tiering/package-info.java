/**
 * Tiered storage. The kernel keeps each partition's list of objects. This feature uploads the objects ({@code upload}), reads them ({@code read})
 * and deletes them ({@code sweep}). It uses the object store of the feature backups, and a backup lists the tiered objects without a second upload.
 */
@NullMarked
package io.gokafka.broker.feature.tiering;

import org.jspecify.annotations.NullMarked;
