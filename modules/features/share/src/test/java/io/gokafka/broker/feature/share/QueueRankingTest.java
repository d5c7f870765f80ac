package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.Shortlist;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class QueueRankingTest {
    private static ShareState state(String group, long end, ShareState.Range... ranges) {
        return new ShareState(new ShareState.Key(group, new UUID(0, 1), 0), 1, 1, end, List.of(ranges), 0, 0);
    }

    @Test
    void deadLettersAndProgressDecideWhichGroupsAreMeasured() {
        QueueRanking ranking = new QueueRanking();
        ShareState stuck = state("stuck", 1, new ShareState.Range(0, 0, ShareState.Stage.REJECTED, 1, 0));
        QueueRanking.Round first = ranking.begin(5000);
        first.offer(List.of(state("abandoned", 9), state("busy", 1), stuck));
        assertEquals(1, first.finish().omitted());

        QueueRanking.Round second = ranking.begin(5000);
        second.offer(List.of(state("abandoned", 9), state("busy", 2), stuck));

        assertEquals(new Shortlist.Selection<>(List.of(stuck, state("busy", 2)), 1), second.finish());
    }
}
