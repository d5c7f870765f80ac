package io.gokafka.api.security;

/**
 * One operation on one resource, as a request needs it.
 *
 * @param operation what is done
 * @param type the kind of resource
 * @param name the resource's name; not a pattern
 */
public record Right(Operation operation, ResourceType type, String name) {
    /** On a topic. */
    public static Right topic(Operation operation, String name) {
        return new Right(operation, ResourceType.TOPIC, name);
    }

    /** On a consumer group. */
    public static Right group(Operation operation, String name) {
        return new Right(operation, ResourceType.GROUP, name);
    }

    /** On a transactional id. */
    public static Right transaction(Operation operation, String id) {
        return new Right(operation, ResourceType.TRANSACTIONAL_ID, id);
    }

    /** On a subject of the schema registry. */
    public static Right subject(Operation operation, String name) {
        return new Right(operation, ResourceType.SUBJECT, name);
    }

    /** On the cluster. */
    public static Right cluster(Operation operation) {
        return new Right(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** For people: {@code read on topic 'orders'}. */
    @Override
    public String toString() {
        return operation.text() + " on "
                + (type == ResourceType.CLUSTER ? "the cluster" : type.text() + " '" + name + "'");
    }
}
