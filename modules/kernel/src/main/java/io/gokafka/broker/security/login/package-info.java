/** Who a client is: passwords, tokens and certificates, and the sessions that come of them. */
@NullMarked
package io.gokafka.broker.security.login;

import org.jspecify.annotations.NullMarked;
