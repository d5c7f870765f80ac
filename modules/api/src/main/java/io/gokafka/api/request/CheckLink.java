package io.gokafka.api.request;

import java.util.List;
import java.util.OptionalLong;

/**
 * Reports what a link would and would not mirror. It reads from the source and changes nothing. Fails with {@code SOURCE_FAILED} if the
 * source does not respond or rejects the login.
 */
public record CheckLink(SourceContact source, LinkScope scope) implements Request<CheckLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * What the link would mirror.
     *
     * @param topics sorted by name
     * @param groups the number of groups with offsets in these topics
     * @param acls the number of ACLs that would be copied
     * @param quotas the number of users, client IDs and addresses that would get quotas
     * @param users the users who have a password at the source but not here, since a link cannot copy passwords
     * @param notes what would be left out, each in a sentence or two
     * @param obstacles why the link cannot be created, each in a sentence or two
     * @param queues the number of share groups with start offsets in these topics
     * @param schemas the number of schema versions at the source
     * @param differences what could break an application after it moves to this cluster, each with its remedy; these do not prevent the
     *     link
     * @param unchecked what could not be compared, each with the reason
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

        /** A result without queues and schemas. */
        public Result(
                String sourceClusterId,
                List<Topic> topics,
                int groups,
                int acls,
                int quotas,
                List<String> users,
                List<String> notes,
                List<String> obstacles) {
            this(sourceClusterId, topics, groups, acls, quotas, users, notes, obstacles, 0, 0, List.of(), List.of());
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
     * A topic at the source.
     *
     * @param offsets the number of offsets between the start and end of its partitions; a compacted topic has fewer records
     * @param bytes its size, counting one replica per partition; empty if the source does not report it
     */
    public record Topic(String name, int partitions, long offsets, OptionalLong bytes) {}
}
