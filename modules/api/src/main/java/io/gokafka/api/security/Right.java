package io.gokafka.api.security;

/**
 * A permission that a request needs: one operation on one resource.
 *
 * @param operation the operation
 * @param type the kind of resource
 * @param name the resource's name, not a pattern
 */
public record Right(Operation operation, ResourceType type, String name) {
    /** A permission on a topic. */
    public static Right topic(Operation operation, String name) {
        return new Right(operation, ResourceType.TOPIC, name);
    }

    /** A permission on a consumer group. */
    public static Right group(Operation operation, String name) {
        return new Right(operation, ResourceType.GROUP, name);
    }

    /** A permission on a transactional ID. */
    public static Right transaction(Operation operation, String id) {
        return new Right(operation, ResourceType.TRANSACTIONAL_ID, id);
    }

    /** A permission on a schema registry subject. */
    public static Right subject(Operation operation, String name) {
        return new Right(operation, ResourceType.SUBJECT, name);
    }

    /** A permission on the cluster. */
    public static Right cluster(Operation operation) {
        return new Right(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** A human-readable form, such as {@code read on topic 'orders'}. */
    @Override
    public String toString() {
        return operation.text() + " on "
                + (type == ResourceType.CLUSTER ? "the cluster" : type.text() + " '" + name + "'");
    }
}
