/** The limits on a listening port: connections, logins, buffered bytes and quotas. */
@NullMarked
package io.gokafka.common.port;

import org.jspecify.annotations.NullMarked;
