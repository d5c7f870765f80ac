package io.gokafka.api.request;

import io.gokafka.api.HostPort;
import java.util.List;
import java.util.OptionalLong;

/**
 * A summary of a link, without topic names.
 *
 * @param source the source's addresses
 * @param copies the number of read-only mirror topics
 * @param promoting how many of them are being promoted
 * @param promoted the number of topics that have become ordinary topics
 * @param stoppedPartitions partitions that copy nothing until an operator acts
 * @param failingPartitions partitions that have no local leader or get no response from the source, and will resume on their own
 * @param lag the number of offsets by which the mirrors trail the source as last seen
 * @param bytesPerSecond the throughput over the last few seconds
 * @param secondsLeft the estimated time to catch up at the recent rate; empty while the lag is not shrinking
 * @param offsetsAgeSeconds the time since all groups' offsets were last copied; empty until the current metadata leader has copied them, or
 *     if there are none
 * @param attention problems that need an operator's attention, each in a sentence or two
 */
public record LinkSummary(
        String name,
        List<HostPort> source,
        boolean isPaused,
        int copies,
        int promoting,
        int promoted,
        int stoppedPartitions,
        int failingPartitions,
        long lag,
        long bytesPerSecond,
        OptionalLong secondsLeft,
        OptionalLong offsetsAgeSeconds,
        List<String> attention) {
    public LinkSummary {
        source = List.copyOf(source);
        attention = List.copyOf(attention);
    }
}
