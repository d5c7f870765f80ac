/** Annotations for the types that programs and plugins should not rely on. */
@NullMarked
package io.gokafka.api.stability;

import org.jspecify.annotations.NullMarked;
