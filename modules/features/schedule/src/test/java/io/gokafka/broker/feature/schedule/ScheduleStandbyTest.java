package io.gokafka.broker.feature.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.ExportState;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A primary whose schedule topic a standby mirrors. */
final class ScheduleStandbyTest extends ScheduleFixture {
    @Test
    void afterAnOutageDeliveriesWaitForEveryStandby() {
        createBoth();
        confirm("east");
        confirm("west");

        restart();
        send(at(PAST, "a", "confirmed"));
        awaitProblem("standby cluster east may have taken over");
        confirm("east");
        awaitProblem("standby cluster west may have taken over");
        assertEquals(List.of(), values());
        confirm("west");
        assertDelivered("confirmed");
    }

    @Test
    void anOperatorCanEndTheWait() {
        createBoth();
        confirm("east");
        restart();
        send(at(PAST, "a", "released"));
        awaitProblem("--delete-config schedule.standbys");
        ask(new AlterTopicConfig(
                later,
                List.of(new AlterTopicConfig.Change(
                        "schedule.standbys", AlterTopicConfig.Operation.DELETE, Optional.empty())),
                false,
                false));
        assertDelivered("released");
    }

    @Test
    void aTopicWithCopiedSettingsDoesNotWaitForTheOriginalsStandby() {
        createBoth("schedule.standbys=east/00000000-0000-0000-0000-000000000001");
        assertDelivered();
    }

    private void confirm(String standby) {
        ask(new ExportState(ExportState.STANDBY, later + " " + standby));
    }

    private void awaitProblem(String words) {
        Await.until(words, () -> list().problem().contains(words));
    }
}
