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
     */
    public record Link(
            LinkSummary summary, String sourceClusterId, LinkScope scope, long rateLimit, List<Topic> topics) {
        public Link {
            topics = List.copyOf(topics);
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
     */
    public record Topic(String name, State state, int partitionCount, String note, List<CopyStatus> partitions) {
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
