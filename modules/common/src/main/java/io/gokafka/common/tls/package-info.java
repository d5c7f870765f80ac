/** Shared machinery: TLS with the JDK's implementation, for plugins and clients. It covers key files, contexts and blocking connections. */
@NullMarked
package io.gokafka.common.tls;

import org.jspecify.annotations.NullMarked;
