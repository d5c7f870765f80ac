/** The request model: the requests that a broker handles, as values that are independent of the wire protocol. */
@NullMarked
package io.gokafka.api.request;

import org.jspecify.annotations.NullMarked;
