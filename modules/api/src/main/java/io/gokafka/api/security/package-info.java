/**
 * Part of the request model: users, permissions, quotas and TLS. It holds the values that requests carry, and {@link
 * io.gokafka.api.security.Security}, which the broker gives to its transports. The broker decides; a transport only carries logins and
 * encrypts.
 *
 * <p>{@code PortGuard}, {@code CpuThreads} and {@code ThrottledRequests} are internal machinery of the built-in transports.
 */
@NullMarked
package io.gokafka.api.security;

import org.jspecify.annotations.NullMarked;
