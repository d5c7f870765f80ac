package io.gokafka.storage.rocksdb.shared;

/** An entry is not where a reader looked. That is damage, unless space was freed meanwhile: see {@link SharedFiles#removals}. */
final class MissingEntryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MissingEntryException(String message) {
        super(message, null, false, false);
    }
}
