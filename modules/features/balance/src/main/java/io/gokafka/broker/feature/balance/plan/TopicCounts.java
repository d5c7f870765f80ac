package io.gokafka.broker.feature.balance.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Each topic's load on each broker, for changes that span topics. Topics are counted on first use. */
final class TopicCounts {
    private final Board board;
    private final Load load;
    private final int[] @Nullable [] counts;

    TopicCounts(Board board, Load load) {
        this.board = board;
        this.load = load;
        this.counts = new int[board.topics.size()][];
    }

    /** Whether shifting a partition leaves its topic at least as even as before. */
    boolean staysEven(Draft partition, int from, int to) {
        List<Draft> topic = board.topics.get(partition.topic);
        if (topic.size() == 1) {
            return true;
        }
        int[] ofTopic = counts[partition.topic];
        if (ofTopic == null) {
            ofTopic = TopicSpread.counts(board, load, topic);
            counts[partition.topic] = ofTopic;
        }
        return ofTopic[from] > ofTopic[to];
    }

    /** Records a shift that the caller has made on the board. */
    void shifted(Draft partition, int from, int to) {
        int[] ofTopic = counts[partition.topic];
        if (ofTopic != null) {
            ofTopic[from]--;
            ofTopic[to]++;
        }
    }
}
