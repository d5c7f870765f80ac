/** The SPI of object stores, which keep backups outside of the brokers. {@code ObjectStoreContract} of {@code gokafka-tck} tests a plugin. */
@NullMarked
package io.gokafka.api.objects;

import org.jspecify.annotations.NullMarked;
