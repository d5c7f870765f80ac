package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ReportLeaders.Led;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which reports of leaders wait. */
final class ReportPauseTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final Led FIRST = new Led(new UUID(1, 2), 0, 1);
    private static final Led LATER = new Led(new UUID(1, 2), 1, 2);

    @Test
    void firstLeadersWaitUntilAPartitionGetsAnotherLeader() throws InterruptedException {
        ReportPause pause = new ReportPause(FOR_EVER, () -> Creations.AT_ONCE + 1);
        pause.added(LATER);
        pause.taking();
        pause.added(FIRST);
        Thread reporter = Thread.ofPlatform().start(() -> {
            try {
                pause.after(List.of(FIRST));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Await.until("the reporter waits", () -> reporter.getState() == Thread.State.TIMED_WAITING);
        pause.added(LATER);
        assertTrue(reporter.join(SOON));
    }

    @Test
    void smallTopicsThatComeOneAfterTheOtherDoNotWait() {
        ReportPause pause = new ReportPause(FOR_EVER, () -> 12);
        assertTimeoutPreemptively(SOON, () -> {
            for (int topic = 0; topic < 1000; topic++) {
                pause.after(List.of(FIRST));
            }
        });
    }

    @Test
    void thereIsNoPauseWhilePartitionsGetOtherLeaders() {
        ReportPause pause = new ReportPause(FOR_EVER, () -> Creations.AT_ONCE + 1);
        assertTimeoutPreemptively(SOON, () -> pause.after(List.of(FIRST, LATER)));
    }
}
