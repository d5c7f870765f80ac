/** What defines a schedule topic: its settings, its permissions, and the records that it accepts. */
@NullMarked
package io.gokafka.broker.feature.schedule.topic;

import org.jspecify.annotations.NullMarked;
