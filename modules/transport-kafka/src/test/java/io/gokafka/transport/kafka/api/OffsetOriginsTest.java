package io.gokafka.transport.kafka.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.transport.TopicDirectory;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class OffsetOriginsTest {
    private static final TopicDirectory.Topic REPLACED = new TopicDirectory.Topic("orders", new UUID(0, 1), 1);
    private static final TopicDirectory.Topic RESTORED = new TopicDirectory.Topic("orders", new UUID(0, 2), 1);
    private static final Optional<CommitOffsets.Member> FORMER = Optional.of(new CommitOffsets.Member("a", -1));

    private final OffsetOrigins origins = new OffsetOrigins();

    @Test
    void aConsumerOutsideOfAGroupIsStaleUntilItReadsTheRestoredOffsets() {
        origins.note(REPLACED);
        assertEquals(
                Optional.of(-1),
                origins.committer(Optional.empty(), List.of(RESTORED)).map(CommitOffsets.Member::epoch));

        origins.note(RESTORED);
        assertEquals(Optional.empty(), origins.committer(Optional.empty(), List.of(RESTORED)));
        assertEquals(Optional.empty(), origins.committer(FORMER, List.of(RESTORED)));
    }

    @Test
    void aNewConnectionCommitsAsWhoItNames() {
        assertEquals(Optional.empty(), origins.committer(Optional.empty(), List.of(RESTORED)));
        assertEquals(FORMER, origins.committer(FORMER, List.of(RESTORED)));
    }
}
