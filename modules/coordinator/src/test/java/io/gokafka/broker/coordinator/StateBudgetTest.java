package io.gokafka.broker.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.TwoTeams;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.StateLimit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A budget of 1,000 bytes for a topic of four partitions. */
final class StateBudgetTest {
    private final StateBudget budget =
            new StateBudget(new StateLimit.Kind("keys", "keys", "Use fewer keys."), 1_000, () -> 4, FairShare.NONE);

    @Test
    void aBrokerWithOnePartitionLeavesRoomForThePartitionsThatItMayInherit() {
        StateBudget.Share only = budget.share();
        only.add("a", 249);
        budget.admit("key", "b", RequestContext.LOCAL);
        only.add("a", 1);
        assertEquals(
                ErrorCode.STATE_LIMIT_REACHED,
                assertThrows(RequestException.class, () -> budget.admit("key", "b", RequestContext.LOCAL))
                        .code());
    }

    @Test
    void aClosedPartitionCountsNoMore() {
        StateBudget.Share leaving = budget.share();
        leaving.add("a", 400);
        budget.share().add("a", 100);
        assertEquals(1.0, budget.usedRatio());
        leaving.close();
        leaving.close();
        leaving.add("a", 7);
        assertEquals(0.4, budget.usedRatio());
    }

    @Test
    void storedKeysFarAboveTheLimitMayGrowByTheirPartitionsReserve() {
        StateBudget.Share share = budget.share();
        share.add("a", 5_000);
        share.checkGrowth("key", "a", 125);
        share.add("a", 125);
        assertEquals(
                ErrorCode.OVERLOADED,
                assertThrows(RequestException.class, () -> share.checkGrowth("key", "a", 1))
                        .code());
        share.checkGrowth("key", "a", 0);
        share.add("a", -1);
        share.checkGrowth("key", "a", 1);
    }

    @Test
    void anImportGoesUpToThreeTimesTheLimitAndLeavesTheReserve() {
        StateBudget.Share share = budget.share();
        share.add("a", 250);
        share.checkGrowth("key", "a", 1);
        share.checkImport(500, () -> "key");
        share.add("a", 500);
        assertThrows(RequestException.class, () -> share.checkImport(1, () -> "key"));
        share.checkGrowth("key", "a", 1);
    }

    @Test
    void aRestoreIsRefusedWhenItWouldPassThreeTimesTheLimit() {
        budget.share().add("a", 250);
        budget.checkRoomForImport(2_000);
        assertEquals(
                ErrorCode.STATE_LIMIT_REACHED,
                assertThrows(RequestException.class, () -> budget.checkRoomForImport(2_001))
                        .code());
    }

    @Test
    void aTeamIsCountedOverAllPartitionsAndUsesUpNoReserveOfAnotherTeam() {
        StateBudget shared = new StateBudget(new StateLimit.Kind("keys", "keys", ""), 1_000, () -> 2, TwoTeams.share());
        shared.share().add("shop.a", 1_000);
        StateBudget.Share other = shared.share();
        other.checkGrowth("key", "shop.b", 250);
        other.add("shop.b", 250);
        assertThrows(RequestException.class, () -> other.checkGrowth("key", "shop.b", 1));
        assertTrue(assertThrows(RequestException.class, () -> shared.admit("key", "shop.c", RequestContext.LOCAL))
                .failure()
                .message()
                .contains("1250 of 1000 bytes"));
        shared.admit("key", "bank.a", RequestContext.LOCAL);
        other.checkGrowth("key", "bank.a", 100);
    }

    @Test
    void theNumberOfKeysInAPartitionIsSharedToo() {
        StateBudget.Share share =
                new StateBudget(new StateLimit.Kind("keys", "keys", ""), 1_000, () -> 1, TwoTeams.share()).share();
        IntStream.range(0, 15).forEach(n -> share.add("shop." + n, 2));
        assertFalse(share.hasRoomForKey("shop.new", 15, 16));
        assertTrue(share.hasRoomForKey("bank.new", 15, 16));
    }
}
