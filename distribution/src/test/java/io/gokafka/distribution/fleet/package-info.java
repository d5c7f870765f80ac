/** Many queue workers of mixed kinds, while brokers restart or are killed. */
@NullMarked
package io.gokafka.distribution.fleet;

import org.jspecify.annotations.NullMarked;
