/** The contract of object stores, and an S3 server for tests. */
@NullMarked
package io.gokafka.tck.objects;

import org.jspecify.annotations.NullMarked;
