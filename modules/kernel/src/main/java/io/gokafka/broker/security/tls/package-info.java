/** The broker's certificate and authorities, which follow their files while it runs. */
@NullMarked
package io.gokafka.broker.security.tls;

import org.jspecify.annotations.NullMarked;
