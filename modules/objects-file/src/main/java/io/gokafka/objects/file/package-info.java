/** Stores each object as a file under a directory. */
@NullMarked
package io.gokafka.objects.file;

import org.jspecify.annotations.NullMarked;
