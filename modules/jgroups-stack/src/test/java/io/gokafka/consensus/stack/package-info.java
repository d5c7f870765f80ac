/** Tests. */
@NullMarked
package io.gokafka.consensus.stack;

import org.jspecify.annotations.NullMarked;
