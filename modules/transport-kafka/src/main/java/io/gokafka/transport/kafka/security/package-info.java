/** The APIs of logins, users, rules and quotas. */
@NullMarked
package io.gokafka.transport.kafka.security;

import org.jspecify.annotations.NullMarked;
