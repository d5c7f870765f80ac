/**
 * Shared machinery: the account of a broker's heap, with the budgets from which the kernel, the features and the plugins take their
 * buffers.
 */
@NullMarked
package io.gokafka.common.memory;

import org.jspecify.annotations.NullMarked;
