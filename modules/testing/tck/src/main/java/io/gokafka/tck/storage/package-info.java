/**
 * The contract of the storage SPI, as tests. To test a storage plugin, extend {@link io.gokafka.tck.storage.StorageContract} and implement
 * one method. The in-memory storage passes the same contract, so tests can use it instead of a real one.
 */
@NullMarked
package io.gokafka.tck.storage;

import org.jspecify.annotations.NullMarked;
