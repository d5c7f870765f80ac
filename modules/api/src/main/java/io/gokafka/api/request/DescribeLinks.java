package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Describes the progress of links. The metadata leader handles it.
 *
 * @param name the link to describe, including its topics ({@code UNKNOWN_LINK} if it does not exist); empty for all links, without their
 *     topics
 */
public record DescribeLinks(Optional<String> name) implements Request<DescribeLinks.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The links, sorted by name. */
    public record Result(List<Link> links) implements Response {
        public Result {
            links = List.copyOf(links);
        }
    }

    /**
     * A link.
     *
     * @param rateLimit in bytes per second; 0 for no limit
     * @param topics sorted by name; topics that an ACL hides from the client are omitted
     * @param notCopied what the link leaves out, and what this cluster keeps instead of mirroring, each in a sentence or two
     */
    public record Link(
            LinkSummary summary,
            String sourceClusterId,
            LinkScope scope,
            long rateLimit,
            List<Topic> topics,
            List<String> notCopied) {
        public Link {
            topics = List.copyOf(topics);
            notCopied = List.copyOf(notCopied);
        }
    }

    /** The state of a link's topic. */
    public enum State {
        /** The topic matches the link, but could not be created here. */
        NOT_COPIED,
        /** The topic is a read-only mirror. */
        COPYING,
        /** The topic is being promoted. */
        PROMOTING,
        /** The topic has become an ordinary topic. */
        PROMOTED
    }

    /**
     * A link's topic.
     *
     * @param note a human-readable explanation of why the topic is not mirrored, what its promotion is waiting for, or what its promotion
     *     lost; may be empty
     * @param partitions the mirror's partitions whose leaders responded
     * @param needsOperator whether the promotion cannot finish on its own, or the promoted topic is missing something that the source has
     */
    public record Topic(
            String name,
            State state,
            int partitionCount,
            String note,
            List<CopyStatus> partitions,
            boolean needsOperator) {
        public Topic {
            partitions = List.copyOf(partitions);
        }

        /** The sum of the partitions' lags; empty unless all are known. */
        public OptionalLong lag() {
            return partitions.size() == partitionCount
                            && !partitions.isEmpty()
                            && partitions.stream().allMatch(each -> each.lag().isPresent())
                    ? OptionalLong.of(partitions.stream()
                            .mapToLong(each -> each.lag().orElse(0))
                            .sum())
                    : OptionalLong.empty();
        }
    }
}
