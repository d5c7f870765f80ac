/** Stores objects in a bucket through the AWS SDK. Everything that the SDK would otherwise discover by itself is set explicitly. */
@NullMarked
package io.gokafka.objects.s3;

import org.jspecify.annotations.NullMarked;
