package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.ShareState;
import io.gokafka.common.request.DescribeLeaders;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class RecoveredSharesTest {
    private static final long RECOVERED = 70_000;

    private static Optional<Long> newStart(long term, long end, ShareState.Range... unfinished) {
        ShareState state =
                new ShareState(new ShareState.Key("g", new UUID(1, 1), 0), 1, term, end, List.of(unfinished), 0, 0);
        return RecoveredShares.newStart(state, List.of(new DescribeLeaders.Recovery(RECOVERED, 100, 0)));
    }

    @Test
    void groupThatHadLostRecordsGoesBackToItsFirstOpenRecord() {
        assertEquals(Optional.of(100L), newStart(3, 150));
        assertEquals(
                Optional.of(90L), newStart(3, 150, new ShareState.Range(90, 91, ShareState.Stage.AVAILABLE, 1, 0)));
    }

    @Test
    void exportHasThePositionThatTheRecoveredLeaderWouldOpen() {
        ShareState state = new ShareState(new ShareState.Key("g", new UUID(1, 1), 0), 1, 3, 150, List.of(), 0, 0);
        assertEquals(
                100,
                RecoveredShares.rewound(state, List.of(new DescribeLeaders.Recovery(RECOVERED, 100, 0)))
                        .endOffset());
        assertEquals(state, RecoveredShares.rewound(state, List.of(new DescribeLeaders.Recovery(RECOVERED, 150, 0))));
        assertEquals(0, RecoveredShares.rewound(state, List.of()).endOffset());
    }

    @Test
    void importedGroupGoesBackUnlessItWasImportedAfterTheRecovery() {
        assertEquals(Optional.of(100L), newStart(QueueImport.importedTerm(3), 150));
        assertEquals(Optional.of(100L), newStart(QueueImport.importedTerm(0), 150));
        assertEquals(Optional.empty(), newStart(QueueImport.importedTerm(RECOVERED), 150));
    }

    @Test
    void groupStaysThatHadNoLostRecordOrHasGoneOnSince() {
        assertEquals(Optional.empty(), newStart(3, 100));
        assertEquals(Optional.empty(), newStart(RECOVERED, 150));
        assertEquals(Optional.empty(), newStart(0, 150));
    }
}
