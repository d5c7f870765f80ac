package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ShareState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How far one share group is in each partition that it has used, as portable state. */
public record QueuePositions(Map<TopicPartition, Position> positions) {
    /** The kind of this state. A part is a group. */
    public static final String KIND = "queues";

    /**
     * The jobs that are not finished: all from an offset on, and some before that offset.
     *
     * @param unfinished before {@code end}, in ascending order
     */
    public record Position(long end, List<ShareState.Range> unfinished) {
        public Position {
            unfinished = List.copyOf(unfinished);
        }

        /** All jobs before this offset are finished. */
        public long start() {
            return unfinished.isEmpty() ? end : unfinished.getFirst().firstOffset();
        }
    }

    /** Of a cluster that tells only start offsets. A job that was finished behind its start offset is delivered again. */
    public static QueuePositions ofStartOffsets(Map<TopicPartition, Long> starts) {
        Map<TopicPartition, Position> positions = new TreeMap<>();
        starts.forEach((partition, start) -> positions.put(partition, new Position(start, List.of())));
        return new QueuePositions(positions);
    }
}
