/**
 * Puts a broker's security together from its settings: {@code tls} has the certificates, {@code login} tells who a client is, {@code
 * access} what it may do, {@code quota} how much, and {@code audit} writes it down. See {@code docs/operations/security.md}.
 */
@NullMarked
package io.gokafka.broker.security;

import org.jspecify.annotations.NullMarked;
