package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.feature.group.assign.Assignors;
import io.gokafka.broker.feature.group.topics.TopicPattern;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Stateless request validation. Each check throws a {@link RequestException} that says what is allowed. */
final class RequestLimits {
    /** The maximum length of a group or member ID in UTF-8 bytes, which is the limit of Kafka's protocol. */
    static final int MAX_NAME = Short.MAX_VALUE;

    /** The maximum number of offsets in one commit. */
    static final int MAX_OFFSETS = 10_000;

    /** The maximum UTF-8 length of a {@code char}, in bytes. */
    private static final int MAX_CHARACTER = 3;

    private RequestLimits() {}

    /** Checks the ID of a group with members. */
    static void checkGroup(String group) {
        nameProblem("group name", group).ifPresent(problem -> {
            throw new RequestException(ErrorCode.INVALID_GROUP, problem);
        });
    }

    /** Checks the ID of a group that need not have members. As in Apache Kafka, offsets can be stored under an empty ID. */
    static void checkSimpleGroup(String group) {
        if (!group.isEmpty()) {
            checkGroup(group);
        }
    }

    static void check(GroupHeartbeat request) {
        checkGroup(request.group());
        nameProblem("member ID", request.memberId()).ifPresent(problem -> {
            throw invalid(problem);
        });
        if (request.memberEpoch() < GroupHeartbeat.LEAVE_TEMPORARILY) {
            throw invalid("invalid member epoch " + request.memberEpoch()
                    + ": must be -2 or -1 to leave, 0 to join, or positive");
        }
        check(request.extras());
        if (request.memberEpoch() == GroupHeartbeat.LEAVE_TEMPORARILY
                && request.extras().instanceId().isEmpty()) {
            throw invalid("only a static member (one with an instance ID) can leave temporarily");
        }
        request.topics()
                .ifPresent(topics -> topics.forEach(RequestLimits::checkTopic)); // GroupWriter limits their stored size
        if (request.memberEpoch() == GroupHeartbeat.JOIN) {
            checkJoin(request);
        }
    }

    static void check(ShareGroupHeartbeat request) {
        checkGroup(request.group());
        nameProblem("member ID", request.memberId())
                .or(() -> request.rack().flatMap(rack -> nameProblem("rack", rack)))
                .ifPresent(problem -> {
                    throw invalid(problem);
                });
        if (request.memberEpoch() < ShareGroupHeartbeat.LEAVE) {
            throw invalid(
                    "invalid member epoch " + request.memberEpoch() + ": must be -1 to leave, 0 to join, or positive");
        }
        List<String> topics = request.topics().orElse(List.of());
        topics.forEach(RequestLimits::checkTopic);
        if (request.memberEpoch() == ShareGroupHeartbeat.JOIN && topics.isEmpty()) {
            throw invalid("a member must subscribe to at least one topic to join a share group");
        }
    }

    static void check(CommitOffsets request) {
        checkSimpleGroup(request.group());
        request.member().ifPresent(RequestLimits::check);
        if (request.offsets().size() > MAX_OFFSETS) {
            throw invalid("cannot commit " + request.offsets().size() + " offsets at once: the maximum is "
                    + MAX_OFFSETS + "; split the request");
        }
        request.offsets().forEach(RequestLimits::checkOffset);
    }

    /** After a session timeout, librdkafka drops its member ID but keeps its generation. Kafka responds that the member is unknown. */
    private static void check(CommitOffsets.Member member) {
        if (member.id().isEmpty() && member.epoch() >= 0) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_MEMBER, "the commit has an epoch but no member ID; rejoin the group");
        }
        nameProblem("member ID", member.id()).ifPresent(problem -> {
            throw invalid(problem);
        });
    }

    static void check(DeleteOffsets request) {
        checkGroup(request.group());
        if (request.partitions().size() > MAX_OFFSETS) {
            throw invalid("cannot delete " + request.partitions().size() + " offsets at once: the maximum is "
                    + MAX_OFFSETS + "; split the request");
        }
    }

    private static void check(GroupHeartbeat.Extras extras) {
        extras.instanceId().flatMap(id -> nameProblem("instance ID", id)).ifPresent(problem -> {
            throw invalid(problem);
        });
        extras.assignor().filter(name -> !Assignors.isKnown(name)).ifPresent(name -> {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED_ASSIGNOR, "unknown assignor " + name + ": use uniform or range");
        });
        extras.topicPattern().ifPresent(TopicPattern::compile);
    }

    private static void checkJoin(GroupHeartbeat request) {
        boolean wants =
                request.topics().isPresent() || request.extras().topicPattern().isPresent();
        if (!wants || request.owned().isEmpty()) {
            throw invalid("a joining member must specify its subscription and its owned partitions");
        }
        if (!request.rebalanceTimeout().isPositive()) {
            throw invalid("rebalance timeout must be positive, not "
                    + request.rebalanceTimeout().toMillis() + " ms");
        }
    }

    private static void checkTopic(String topic) {
        TopicNames.problem(topic).ifPresent(problem -> {
            throw new RequestException(ErrorCode.INVALID_TOPIC, problem);
        });
    }

    private static void checkOffset(TopicPartition partition, CommittedOffset offset) {
        checkTopic(partition.topic());
        if (partition.partition() < 0 || offset.offset() < CommittedOffset.MIN_OFFSET) {
            throw invalid("invalid offset " + offset.offset() + " for " + partition
                    + ": the partition must be at least 0, and the offset at least 0, -1 (latest) or -2 (earliest)");
        }
        if (offset.metadata().length() > CommittedOffset.MAX_METADATA) {
            throw new RequestException(
                    ErrorCode.OFFSET_METADATA_TOO_LARGE,
                    "offset metadata for " + partition + " is "
                            + offset.metadata().length() + " characters long; the maximum is "
                            + CommittedOffset.MAX_METADATA);
        }
    }

    private static Optional<String> nameProblem(String what, String name) {
        if (name.isEmpty()) {
            return Optional.of(what + " is empty; it must be 1 to " + MAX_NAME + " bytes");
        }
        int bytes = name.length() <= MAX_NAME / MAX_CHARACTER ? 0 : name.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_NAME) {
            return Optional.of(what + " is " + bytes + " bytes long; the maximum is " + MAX_NAME);
        }
        if (name.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            // It would be stored as a replacement character, so two names could collide.
            return Optional.of(what + " is not valid Unicode: it contains an unpaired surrogate");
        }
        return Optional.empty();
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }
}
