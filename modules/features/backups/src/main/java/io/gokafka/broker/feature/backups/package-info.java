/**
 * Backups of a running cluster, and restores. This package has the settings, the rights and the requests. {@code store} has the objects'
 * format, {@code create} makes backups, and {@code restore} restores them.
 */
@NullMarked
package io.gokafka.broker.feature.backups;

import org.jspecify.annotations.NullMarked;
