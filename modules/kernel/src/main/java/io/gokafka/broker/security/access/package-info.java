/** What a client may do. {@code RequestRules} says which rights each request needs, and {@code Authorizer} who has them. */
@NullMarked
package io.gokafka.broker.security.access;

import org.jspecify.annotations.NullMarked;
