/**
 * Online backups and restores. This package holds the settings, permissions and request handlers. {@code store} defines the object formats,
 * {@code create} takes backups, and {@code restore} restores them.
 */
@NullMarked
package io.gokafka.broker.feature.backups;

import org.jspecify.annotations.NullMarked;
