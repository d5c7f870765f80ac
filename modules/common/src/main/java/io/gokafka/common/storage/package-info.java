/** Code that the storage engines, or their callers, have in common. */
@NullMarked
package io.gokafka.common.storage;

import org.jspecify.annotations.NullMarked;
