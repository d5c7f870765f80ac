/** Logs and counts the members that time out, for the groups of both protocols. */
@NullMarked
package io.gokafka.broker.feature.group.timeout;

import org.jspecify.annotations.NullMarked;
