/** Rules about topics that the broker and its clients must apply identically. */
@NullMarked
package io.gokafka.common.topic;

import org.jspecify.annotations.NullMarked;
