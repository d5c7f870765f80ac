package io.gokafka.api.request;

/** The state of a producer's last transaction. */
public enum TransactionState {
    /** No transaction has been started yet. */
    EMPTY,
    /** The transaction is open. */
    ONGOING,
    /** The commit is decided, and its markers are being written. */
    COMMITTING,
    /** The abort is decided, and its markers are being written. */
    ABORTING,
    /** The transaction was committed. */
    COMMITTED,
    /** The transaction was aborted. */
    ABORTED
}
