package io.gokafka.api.request;

import java.util.List;

/**
 * Compares everything but the records with a link's source: topics, groups, queues, schemas, ACLs and quotas. A link that is not paused
 * first copies what the source has now. {@link VerifyCopy} compares the records. Fails with {@code UNKNOWN_LINK}, and with {@code
 * SOURCE_FAILED} if the source does not respond.
 *
 * @param topics patterns of the topics whose groups and queues are compared; at least one
 */
public record VerifyLink(String link, List<String> topics) implements Request<VerifyLink.Result> {
    public VerifyLink {
        topics = List.copyOf(topics);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The outcome of the comparison.
     *
     * @param ends the end offsets of the source partitions that have a read-only mirror, which is incomplete until it reaches them
     * @param promoted the number of promoted topics that were compared with the source's end offsets
     * @param compared human-readable summaries, such as "3 offsets of groups"
     * @param missing what the source has and this cluster lacks, each in a sentence or two
     * @param notes what is deliberately not mirrored, and what this cluster keeps instead of mirroring
     */
    public record Result(List<End> ends, int promoted, List<String> compared, List<String> missing, List<String> notes)
            implements Response {
        public Result {
            ends = List.copyOf(ends);
            compared = List.copyOf(compared);
            missing = List.copyOf(missing);
            notes = List.copyOf(notes);
        }
    }

    /** The high watermark of a partition at the source. */
    public record End(String topic, int partition, long offset) {}
}
