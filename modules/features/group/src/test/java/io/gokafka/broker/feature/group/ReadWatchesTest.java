package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.feature.group.state.RestoreMark;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class ReadWatchesTest {
    private static final RequestContext FETCHER = new RequestContext("rdkafka", "10.0.0.1:40000");

    private long nanos;
    private final ReadWatches watches = new ReadWatches(() -> nanos);

    @ParameterizedTest
    @CsvSource({
        "rdkafka,               10.0.0.1:40001, 0, 3, true",
        "rdkafka,               10.0.0.1:40001, 0, 0, false",
        "rdkafka,               10.0.0.1:40001, 0, 8, false",
        "rdkafka,               10.0.0.1:40001, 1, 3, false",
        "rdkafka,               10.0.0.2:40001, 0, 3, false",
        "sarama,                10.0.0.1:40001, 0, 3, false",
        "consumer-billing-7,    10.0.0.2:40001, 0, 3, true",
        "billing-0,             10.0.0.2:40001, 0, 3, true",
        "consumer-billing-7,    10.0.0.2:40001, 0, 8, false",
        "consumer-billing-v2-7, 10.0.0.1:40001, 0, 3, false"
    })
    void onlyTheGroupsConsumerAtExactlyTheOffsetMatches(
            String clientId, String remote, int partition, long offset, boolean matches) {
        watch(3);

        assertEquals(
                matches,
                !watches.matching(fetch(partition, offset), new RequestContext(clientId, remote))
                        .isEmpty());
    }

    @Test
    void aClientWithItsOwnIdIsReportedWithTheAddressThatTheCoordinatorSees() {
        RestoreMark.Reader atCoordinator = RestoreMark.Reader.of(new RequestContext("invoicing", "10.0.0.1:40000"));
        watch(atCoordinator, 3);

        List<ReadWatches.Match> matches =
                watches.matching(fetch(0, 3), new RequestContext("invoicing", "10.0.0.2:40000"));

        assertEquals(
                List.of(atCoordinator),
                matches.stream().map(ReadWatches.Match::reader).toList());
    }

    @Test
    void aWatchStaysUntilItIsRemoved() {
        watch(3);
        assertTrue(isWatched(3));

        watches.matching(fetch(0, 3), FETCHER).forEach(match -> watches.remove(match.watch()));

        assertFalse(isWatched(3));
    }

    @Test
    void aWatchExpiresUnlessItIsRenewed() {
        watch(3);
        watch(4);
        nanos += ReadWatches.LIFETIME.toNanos();
        watch(3);
        nanos++;

        assertTrue(isWatched(3));
        assertFalse(isWatched(4));
    }

    @Test
    void tooManyWatchesReplaceTheOldest() {
        for (int offset = 0; offset <= ReadWatches.MAX_WATCHES; offset++) {
            watch(offset);
        }

        assertFalse(isWatched(0));
        assertTrue(isWatched(1));
        assertTrue(isWatched(ReadWatches.MAX_WATCHES));
    }

    private void watch(long offset) {
        watch(RestoreMark.Reader.of(FETCHER), offset);
    }

    private void watch(RestoreMark.Reader fetcher, long offset) {
        watches.add(new RestoredPositions(
                "billing",
                fetcher,
                List.of(new RestoredPositions.Position(new TopicPartition("orders", 0), new UUID(0, 1), offset))));
    }

    private boolean isWatched(long offset) {
        return !watches.matching(fetch(0, offset), FETCHER).isEmpty();
    }

    private static Fetch fetch(int partition, long offset) {
        return new Fetch(List.of(new Fetch.Partition("orders", partition, offset, 1)), 0, 1, Duration.ZERO, false);
    }
}
