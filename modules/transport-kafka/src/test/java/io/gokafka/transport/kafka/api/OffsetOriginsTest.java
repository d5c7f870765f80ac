package io.gokafka.transport.kafka.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.transport.TopicDirectory;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class OffsetOriginsTest {
    private static final TopicDirectory.Topic REPLACED = new TopicDirectory.Topic("orders", new UUID(0, 1), 1);
    private static final TopicDirectory.Topic RESTORED = new TopicDirectory.Topic("orders", new UUID(0, 2), 1);

    private final OffsetOrigins origins = new OffsetOrigins();

    @Test
    void aConsumerOutsideOfAGroupIsStaleUntilItReadsTheRestoredOffsets() {
        origins.note(REPLACED);
        assertTrue(origins.mayBeStale(RESTORED, false));

        assertTrue(origins.note(RESTORED));
        assertFalse(origins.mayBeStale(RESTORED, false));
    }

    @Test
    void aMemberThatHasLeftIsStaleUnlessItsTopicHasStayedTheSame() {
        assertTrue(origins.mayBeStale(REPLACED, true));
        origins.note(REPLACED);
        assertFalse(origins.mayBeStale(REPLACED, true));

        origins.note(RESTORED);
        assertTrue(origins.mayBeStale(RESTORED, true));
    }

    @Test
    void aRejectedConsumerIsStaleUntilItFetchesItsOffsets() {
        origins.rejected(RESTORED);
        assertTrue(origins.mayBeStale(RESTORED, false));

        origins.note(RESTORED);
        assertFalse(origins.mayBeStale(RESTORED, false));
    }

    @Test
    void aConsumerThatOnlyCommitsIsStaleToo() {
        assertFalse(origins.mayBeStale(RESTORED, false));
        origins.committed(REPLACED);

        assertTrue(origins.mayBeStale(RESTORED, false));
    }
}
