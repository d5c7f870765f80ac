package io.gokafka.harness.downtime;

/** Who waits. */
public enum Role {
    /** From a record's send to its acknowledgement. */
    PRODUCER("producer"),
    /** From a record's send until a member of a consumer group has the record. */
    CONSUMER("consumer"),
    /** One {@code commitSync}. */
    COMMIT("commit"),
    /** From a record's send until a member of a share group has the record. */
    WORKER("queue worker");

    private final String text;

    Role(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
