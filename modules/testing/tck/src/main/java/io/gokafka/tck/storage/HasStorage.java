package io.gokafka.tck.storage;

/** A set of rules that are tested against a storage. */
public interface HasStorage {
    /** The running test's fixture. */
    StorageFixture world();
}
