/** Text that users write: their files, and the names that they misspell. */
@NullMarked
package io.gokafka.common.text;

import org.jspecify.annotations.NullMarked;
