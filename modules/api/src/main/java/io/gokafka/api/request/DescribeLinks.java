package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells how far links are. The leader of the metadata answers.
 *
 * @param name one link, with its topics; fails with {@code UNKNOWN_LINK}. Empty for all links, without their topics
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
     * @param rateLimit in bytes a second; 0 for no limit
     * @param topics sorted by name; topics that an ACL denies to the client are left out
     * @param notCopied what the link leaves out, and what this cluster keeps of its own, each in a sentence or two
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

        /** Without notes. */
        public Link(LinkSummary summary, String sourceClusterId, LinkScope scope, long rateLimit, List<Topic> topics) {
            this(summary, sourceClusterId, scope, rateLimit, topics, List.of());
        }
    }

    /** How far a topic is. */
    public enum State {
        /** The topic matches the link, but could not be created here. */
        NOT_COPIED,
        /** The topic is a read-only copy. */
        COPYING,
        /** The topic's promotion has begun. */
        PROMOTING,
        /** The topic is an ordinary topic. */
        PROMOTED
    }

    /**
     * A topic of a link.
     *
     * @param note for people: why the topic is not copied or followed, what its promotion waits for, or what its promotion has lost; or empty
     * @param partitions those of a copy whose leaders have answered
     * @param needsOperator whether the topic's promotion cannot end by itself, or a promoted topic lacks something that the source has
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

        /** Of a topic that needs no operator. */
        public Topic(String name, State state, int partitionCount, String note, List<CopyStatus> partitions) {
            this(name, state, partitionCount, note, partitions, false);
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
