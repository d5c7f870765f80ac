/** The addresses that a broker binds and advertises. */
@NullMarked
package io.gokafka.common.net;

import org.jspecify.annotations.NullMarked;
