/** Keeps each object as a file below a folder. */
@NullMarked
package io.gokafka.objects.file;

import org.jspecify.annotations.NullMarked;
