package io.gokafka.api;

import java.util.Optional;
import java.util.Set;

/** The rules for topic names, which are those of Apache Kafka ({@code org.apache.kafka.common.internals.Topic}). */
public final class TopicNames {
    /** The maximum length of a name, in characters. */
    public static final int MAX_LENGTH = 249;

    /** The internal topic of committed offsets and group membership. */
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    /** The topic in which transaction coordinators keep their state. */
    public static final String TRANSACTION_STATE = "__transaction_state";

    /** The topic that stores the progress of share groups. */
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    /** The topics above, plus Apache Kafka's other internal topics. Clients treat these as internal based on their names. */
    private static final Set<String> INTERNAL =
            Set.of(CONSUMER_OFFSETS, TRANSACTION_STATE, SHARE_GROUP_STATE, "__cluster", "__cluster_metadata");

    /** Stored data may hold ordinary topics with these names, created before the names were reserved. */
    private static final Set<String> RESERVED_LATER = Set.of("__schemas");

    private TopicNames() {}

    /** Whether a topic is reserved for the brokers' own use. Clients may read such topics, but not write to or delete them. */
    public static boolean isInternal(String name) {
        return INTERNAL.contains(name) || RESERVED_LATER.contains(name);
    }

    /** Whether an internal name may belong to an ordinary topic that was created before the name was reserved. */
    public static boolean wasReservedLater(String name) {
        return RESERVED_LATER.contains(name);
    }

    /** What is wrong with a name, as a human-readable sentence; empty if the name is valid. */
    public static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("topic name is empty: use 1 to " + MAX_LENGTH + " characters");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("topic name '" + name + "' is not allowed: '.' and '..' are reserved");
        }
        if (name.length() > MAX_LENGTH) {
            return Optional.of(
                    "topic name is " + name.length() + " characters long, but at most " + MAX_LENGTH + " are allowed");
        }
        if (!Names.isPlain(name, MAX_LENGTH)) {
            return Optional.of(
                    "topic name '" + printable(name) + "' contains illegal characters: use only A-Z a-z 0-9 . _ -");
        }
        return Optional.empty();
    }

    private static String printable(String name) {
        return name.codePoints()
                .map(c -> Character.isISOControl(c) ? '?' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
