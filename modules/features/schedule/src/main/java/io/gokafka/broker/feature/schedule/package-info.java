/** Scheduled records: the feature, its requests and its metrics. See {@code docs/development/schedule-internals.md}. */
@NullMarked
package io.gokafka.broker.feature.schedule;

import org.jspecify.annotations.NullMarked;
