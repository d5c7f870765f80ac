package io.gokafka.api.request;

import io.gokafka.api.HostPort;
import java.util.List;
import java.util.OptionalLong;

/**
 * A link at a glance. It names no topic.
 *
 * @param source the addresses of the source
 * @param copies the topics that are read-only
 * @param promoting those of the copies whose promotion has begun
 * @param promoted the topics that have become ordinary topics
 * @param stoppedPartitions partitions that copy nothing until an operator acts
 * @param failingPartitions partitions that have no leader here, or get no answer from the source, and go on by themselves
 * @param lag offsets that the source had when it was last seen, and that the copies lack
 * @param bytesPerSecond what is copied, over the last seconds
 * @param secondsLeft until the lag is gone, at the pace of the last seconds; empty while the lag does not shrink
 * @param offsetsAgeSeconds since the offsets of all groups were last copied; empty until the present leader of the metadata has done so, and
 *     when there is nothing to copy
 * @param attention what an operator should do something about, each in a sentence or two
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
