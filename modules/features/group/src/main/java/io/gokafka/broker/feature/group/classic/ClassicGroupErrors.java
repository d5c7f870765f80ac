package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;

/** The errors that classic groups return to their members. */
final class ClassicGroupErrors {
    private ClassicGroupErrors() {}

    static RequestException unknownMember(String group, String member) {
        return new RequestException(
                ErrorCode.UNKNOWN_MEMBER, "group " + group + " has no member '" + member + "'; rejoin the group");
    }

    /** For a commit from outside the group. Kafka uses the same error code. */
    static RequestException hasMembers(String group) {
        return new RequestException(
                ErrorCode.UNKNOWN_MEMBER, "group " + group + " has active members; stop them first");
    }

    static RequestException fenced(String group, String instance) {
        return new RequestException(
                ErrorCode.FENCED_INSTANCE_ID,
                "another member of group " + group + " has taken over instance ID " + instance);
    }

    static RequestException illegalGeneration(String group, int asked, int present) {
        return new RequestException(
                ErrorCode.ILLEGAL_GENERATION,
                "group " + group + " is at generation " + present + ", not " + asked + "; rejoin the group");
    }

    static RequestException rebalancing(String group) {
        return new RequestException(
                ErrorCode.REBALANCE_IN_PROGRESS, "group " + group + " is rebalancing; its members must rejoin");
    }

    static RequestException inconsistent(String group, String problem) {
        return new RequestException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, "group " + group + ": " + problem);
    }

    static RequestException full(String group, String problem) {
        return new RequestException(ErrorCode.GROUP_FULL, "group " + group + " is full: " + problem);
    }
}
