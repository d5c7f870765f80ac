/** Marks for the types that a program or a plugin should not rely on. A type of this module without a mark stays as it was released. */
@NullMarked
package io.gokafka.api.stability;

import org.jspecify.annotations.NullMarked;
