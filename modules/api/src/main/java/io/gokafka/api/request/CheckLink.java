package io.gokafka.api.request;

import java.util.List;
import java.util.OptionalLong;

/**
 * Tells what a link would copy, and what it could not. Reads the source, and changes nothing. Fails with {@code SOURCE_FAILED} when the source
 * does not answer, or refuses the login.
 */
public record CheckLink(SourceContact source, LinkScope scope) implements Request<CheckLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * What would be copied.
     *
     * @param topics sorted by name
     * @param groups how many groups have offsets in these topics
     * @param acls how many ACLs would be copied
     * @param quotas how many users, client ids and addresses would get quotas
     * @param users the users who have a password at the source and none here. A link cannot copy passwords
     * @param notes what would be left out, each in a sentence or two
     * @param obstacles why the link cannot be created, each in a sentence or two
     * @param queues how many share groups have start offsets in these topics
     * @param schemas how many versions of schemas the source has
     * @param differences what can stop an application after its move to this cluster, each with its remedy. The link can be created all the same
     * @param unchecked what the check could not compare, each with the reason
     */
    public record Result(
            String sourceClusterId,
            List<Topic> topics,
            int groups,
            int acls,
            int quotas,
            List<String> users,
            List<String> notes,
            List<String> obstacles,
            int queues,
            int schemas,
            List<String> differences,
            List<String> unchecked)
            implements Response {
        /** Without a comparison of the brokers. */
        public Result(
                String sourceClusterId,
                List<Topic> topics,
                int groups,
                int acls,
                int quotas,
                List<String> users,
                List<String> notes,
                List<String> obstacles,
                int queues,
                int schemas) {
            this(
                    sourceClusterId,
                    topics,
                    groups,
                    acls,
                    quotas,
                    users,
                    notes,
                    obstacles,
                    queues,
                    schemas,
                    List.of(),
                    List.of());
        }

        /** Without queues and schemas. */
        public Result(
                String sourceClusterId,
                List<Topic> topics,
                int groups,
                int acls,
                int quotas,
                List<String> users,
                List<String> notes,
                List<String> obstacles) {
            this(sourceClusterId, topics, groups, acls, quotas, users, notes, obstacles, 0, 0);
        }

        public Result {
            topics = List.copyOf(topics);
            users = List.copyOf(users);
            notes = List.copyOf(notes);
            obstacles = List.copyOf(obstacles);
            differences = List.copyOf(differences);
            unchecked = List.copyOf(unchecked);
        }
    }

    /**
     * A topic of the source.
     *
     * @param offsets between the starts and the ends of its partitions. A compacted topic has fewer records
     * @param bytes of one replica of each partition; empty when the source does not tell
     */
    public record Topic(String name, int partitions, long offsets, OptionalLong bytes) {}
}
