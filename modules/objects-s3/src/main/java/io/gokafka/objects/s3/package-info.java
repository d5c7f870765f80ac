/** Keeps objects in a bucket, through the AWS SDK. Everything that the SDK would look up by itself is set here. */
@NullMarked
package io.gokafka.objects.s3;

import org.jspecify.annotations.NullMarked;
