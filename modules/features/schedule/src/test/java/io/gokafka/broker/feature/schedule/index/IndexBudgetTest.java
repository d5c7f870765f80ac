package io.gokafka.broker.feature.schedule.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.fake.TwoTeams;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IndexBudgetTest {
    @Test
    void inheritedRecordsOfOneTeamLeaveRoomForAnotherTeam() {
        IndexBudget budget = new IndexBudget(1_000, TwoTeams.share().elastic());
        IndexBudget.Share inherited = budget.open("shop.later");
        inherited.set(1_000, 500);
        assertEquals(1_500, budget.check("shop.other", 1).orElseThrow().held());
        assertEquals(Optional.empty(), budget.check("bank.later", 100));
        inherited.close();
        assertEquals(Optional.empty(), budget.check("shop.other", 900));
    }
}
