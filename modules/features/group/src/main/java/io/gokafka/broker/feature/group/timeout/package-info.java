/** Logs and counts member timeouts for both group protocols. */
@NullMarked
package io.gokafka.broker.feature.group.timeout;

import org.jspecify.annotations.NullMarked;
