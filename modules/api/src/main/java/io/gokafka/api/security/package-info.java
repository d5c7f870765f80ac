/**
 * Users, rights, quotas and TLS: the values that requests carry, and {@link io.gokafka.api.security.Security}, which the broker gives to
 * its transports. The broker decides; a transport only carries logins and encrypts.
 */
@NullMarked
package io.gokafka.api.security;

import org.jspecify.annotations.NullMarked;
