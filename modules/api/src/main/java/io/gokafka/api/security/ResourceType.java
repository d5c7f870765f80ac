package io.gokafka.api.security;

import static io.gokafka.api.security.Operation.ALTER;
import static io.gokafka.api.security.Operation.ALTER_CONFIGS;
import static io.gokafka.api.security.Operation.CLUSTER_ACTION;
import static io.gokafka.api.security.Operation.CREATE;
import static io.gokafka.api.security.Operation.DELETE;
import static io.gokafka.api.security.Operation.DESCRIBE;
import static io.gokafka.api.security.Operation.DESCRIBE_CONFIGS;
import static io.gokafka.api.security.Operation.IDEMPOTENT_WRITE;
import static io.gokafka.api.security.Operation.READ;
import static io.gokafka.api.security.Operation.WRITE;

import java.util.List;
import java.util.Locale;

/** The kind of resource that an ACL applies to. The names are stored, so they never change. */
public enum ResourceType {
    /** A topic. */
    TOPIC,
    /** A consumer group. */
    GROUP,
    /** The cluster, whose name is {@link #CLUSTER_NAME}. */
    CLUSTER,
    /** A producer's transactional ID. */
    TRANSACTIONAL_ID,
    /** A subject of the schema registry. Apache Kafka has no such type, so its protocol does not show these rules. */
    SUBJECT;

    /** The name of the cluster in rules, as in Apache Kafka. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    /** The operations that apply to this type, excluding {@link Operation#ALL}. */
    public List<Operation> operations() {
        return switch (this) {
            case TOPIC -> List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case GROUP -> List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case CLUSTER ->
                List.of(CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> List.of(WRITE, DESCRIBE);
            case SUBJECT -> List.of(READ, WRITE, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
        };
    }

    /** The name as users write it, such as {@code transactional-id}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
