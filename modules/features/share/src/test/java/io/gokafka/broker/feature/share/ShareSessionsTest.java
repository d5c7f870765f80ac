package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.fake.TwoTeams;
import io.gokafka.broker.limit.FairShare;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The epochs and limits of share sessions. */
final class ShareSessionsTest {
    private static final SharedPartition FIRST = new SharedPartition("jobs", 0);
    private static final SharedPartition SECOND = new SharedPartition("jobs", 1);

    private final ShareSessions sessions =
            new ShareSessions(2, FairShare.NONE, _ -> () -> Moments.config(5, 100, Duration.ZERO, false));

    @Test
    void eachEpochIsUsedOnce() {
        assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, "a", 1);
        assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, "a", ShareFetch.CLOSE);
        step("a", 0);
        assertRefused(ErrorCode.INVALID_SHARE_SESSION_EPOCH, "a", 2);
        step("a", 1);
        assertRefused(ErrorCode.INVALID_SHARE_SESSION_EPOCH, "a", 1);
        assertTrue(step("a", ShareFetch.CLOSE).session().isClosed());
        assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, "a", 2);
    }

    @Test
    void aSessionRemembersItsPartitionsUntilTheyAreForgotten() {
        sessions.step(id("a"), 0, "here", List.of(FIRST), List.of(), 0);
        sessions.step(id("a"), 1, "here", List.of(SECOND), List.of(), 0);
        assertEquals(2, step("a", 2).entries().size());
        ShareSessions.Step left = sessions.step(id("a"), 3, "here", List.of(), List.of(FIRST), 0);
        assertEquals(
                List.of(SECOND),
                left.entries().stream().map(ShareSession.Entry::name).toList());
    }

    @Test
    void aFullBrokerRefusesNewMembersUntilASessionHasExpired() {
        step("a", 0);
        step("b", 0);
        step("a", 0);
        long idle = ShareSessions.IDLE.plus(Duration.ofMinutes(5)).toNanos();
        sessions.expire(idle);
        assertRefused(ErrorCode.SHARE_SESSION_LIMIT_REACHED, "c", 0);
        sessions.expire(idle + 1);
        step("c", 0);
        assertEquals(1, sessions.count());
    }

    @Test
    void theSessionsOfABrokerHaveABoundedNumberOfPartitions() {
        List<SharedPartition> most = IntStream.range(0, ShareSessions.MAX_PARTITIONS)
                .mapToObj(i -> new SharedPartition("big", i))
                .toList();
        sessions.step(id("a"), 0, "here", most, List.of(), 0);
        RequestException refusal = assertThrows(
                RequestException.class, () -> sessions.step(id("b"), 0, "here", List.of(FIRST), List.of(), 0));
        assertEquals(ErrorCode.SHARE_SESSION_LIMIT_REACHED, refusal.code());
        step("a", ShareFetch.CLOSE);
        assertEquals(
                1,
                sessions.step(id("b"), 0, "here", List.of(FIRST), List.of(), 0)
                        .entries()
                        .size());
    }

    @Test
    void anOldConnectionDoesNotCloseTheSessionOfANewOne() {
        sessions.step(id("a"), 0, "old", List.of(), List.of(), 0);
        sessions.step(id("a"), 0, "new", List.of(), List.of(), 0);
        assertFalse(sessions.closeFrom(id("a"), "old"));
        assertTrue(sessions.closeFrom(id("a"), "new"));
    }

    private ShareSessions.Step step(String member, int epoch) {
        return sessions.step(id(member), epoch, "here", List.of(), List.of(), 0);
    }

    private void assertRefused(ErrorCode code, String member, int epoch) {
        assertEquals(
                code,
                assertThrows(RequestException.class, () -> step(member, epoch)).code());
    }

    private static ShareSession.Id id(String member) {
        return new ShareSession.Id("workers", member);
    }

    @Test
    void theLastSessionIsForATeamWithoutSessions() {
        ShareSessions shared =
                new ShareSessions(2, TwoTeams.share(), _ -> () -> Moments.config(5, 100, Duration.ZERO, false));
        Consumer<String> open =
                group -> shared.step(new ShareSession.Id(group, "member"), 0, "here", List.of(FIRST), List.of(), 0);
        open.accept("shop.a");
        assertThrows(RequestException.class, () -> open.accept("shop.b"));
        open.accept("bank.a");
        assertEquals(2, shared.count());
    }
}
