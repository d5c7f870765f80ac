/** Users, permissions, quotas and TLS, as requests and connections carry them. */
@NullMarked
package io.gokafka.api.security;

import org.jspecify.annotations.NullMarked;
