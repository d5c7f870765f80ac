package io.gokafka.api.security;

import java.util.Locale;

/** What a rule allows or denies. The meanings are Apache Kafka's. The names are stored, so they never change. */
public enum Operation {
    /** In a rule: every operation. */
    ALL,
    /** To consume from a topic, or to be a member of a group. */
    READ,
    /** To produce to a topic, or to use a transactional ID. */
    WRITE,
    /** To create a topic. */
    CREATE,
    /** To delete a topic, its records, or a group. */
    DELETE,
    /** To add partitions to a topic. On the cluster: to move partitions, and to change users and rules. */
    ALTER,
    /** To see that something exists, and its state. */
    DESCRIBE,
    /** To abort a hanging transaction. Requests between brokers need a broker's certificate instead. */
    CLUSTER_ACTION,
    /** To see settings and quotas. */
    DESCRIBE_CONFIGS,
    /** To change settings and quotas. */
    ALTER_CONFIGS,
    /** To get a producer ID. {@link #WRITE} on any topic also allows this. */
    IDEMPOTENT_WRITE;

    /** Whether a rule that allows this operation also allows another. Deny rules imply nothing. */
    public boolean implies(Operation other) {
        return switch (this) {
            case ALL -> true;
            case READ, WRITE, DELETE, ALTER -> other == this || other == DESCRIBE;
            case ALTER_CONFIGS -> other == this || other == DESCRIBE_CONFIGS;
            default -> other == this;
        };
    }

    /** The name as users write it, such as {@code describe-configs}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
