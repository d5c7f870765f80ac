/**
 * Shared machinery: TLS with the JDK's implementation, for plugins and clients. Here are files of keys, contexts, and blocking connections.
 */
@NullMarked
package io.gokafka.api.tls;

import org.jspecify.annotations.NullMarked;
