/** Tests of the {@code file} storage engine. */
@NullMarked
package io.gokafka.storage.file;

import org.jspecify.annotations.NullMarked;
