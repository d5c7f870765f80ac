package io.gokafka.raft.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower's answer at the edges of its log and of its commit index. */
class AppendCheckTest {
    /** Entries 10 to 15. Entry 9 was deleted, and had term 1. */
    private static final AppendCheck.LogView LOG = new AppendCheck.LogView() {
        private static final List<Long> TERMS_FROM_9 = List.of(1L, 2L, 2L, 2L, 3L, 3L, 3L);

        @Override
        public long firstIndex() {
            return 10;
        }

        @Override
        public long lastIndex() {
            return 15;
        }

        @Override
        public long termAt(long index) {
            return index < 9 || index > 15 ? -1 : TERMS_FROM_9.get((int) index - 9);
        }

        @Override
        public long firstIndexOfTermAt(long index) {
            return 9L + TERMS_FROM_9.indexOf(termAt(index));
        }
    };

    @Test
    void entryBeforeTheFirstOneCanStillBeCompared() {
        assertEquals(new AppendCheck.Matches(), AppendCheck.of(LOG, 0, 9, 1));
    }

    @Test
    void leaderThatAsksBeforeTheLogIsSentToTheLogOrToTheCommitIndex() {
        assertEquals(new AppendCheck.Differs(9), AppendCheck.of(LOG, 0, 8, 1));
        assertEquals(new AppendCheck.Differs(12), AppendCheck.of(LOG, 12, 8, 1));
    }

    @Test
    void anotherTermAtTheCommitIndexIsDivergence() {
        assertEquals(new AppendCheck.Diverged(), AppendCheck.of(LOG, 12, 12, 1));
        assertEquals(new AppendCheck.Diverged(), AppendCheck.of(LOG, 12, 12, 0));
        assertEquals(new AppendCheck.Differs(11), AppendCheck.of(LOG, 11, 12, 1));
    }

    @Test
    void termThatTheLeaderHasDeletedIsNoDivergence() {
        assertEquals(new AppendCheck.Differs(12), AppendCheck.of(LOG, 12, 11, -1));
    }

    @Test
    void differingTermIsSkippedAsAWhole() {
        assertEquals(new AppendCheck.Differs(12), AppendCheck.of(LOG, 10, 15, 4));
    }
}
