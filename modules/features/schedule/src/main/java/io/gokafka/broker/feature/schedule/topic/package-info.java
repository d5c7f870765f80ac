/** What a schedule topic is: its settings, its rights, and the records that it takes. */
@NullMarked
package io.gokafka.broker.feature.schedule.topic;

import org.jspecify.annotations.NullMarked;
