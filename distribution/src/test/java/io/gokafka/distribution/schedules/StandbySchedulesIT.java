package io.gokafka.distribution.schedules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.schedules.ScheduledMails.Client;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A link copies a schedule topic and its target.
 *
 * <p>A standby delivers nothing before its promotion, and the rest once afterwards. The promotion of only one of the
 * two topics is refused.
 */
@Tag("long")
@NullMarked
final class StandbySchedulesIT {
    private static final int MAILS = 300;

    private final ScheduledMails mails = new ScheduledMails();

    @Test
    void aStandbyDeliversNothingBeforeItsPromotionAndTheRestOnceAfterwards(@TempDir Path first, @TempDir Path second)
            throws Exception {
        try (TestCluster primary = new TestCluster(first);
                TestCluster standby = new TestCluster(second, "link-sync-interval=200ms")) {
            Kafka source = start(primary);
            Kafka copy = start(standby);
            ScheduledMails.createTopics(primary);
            standby.run("links", "create", "primary", "--from", source.bootstrap());
            mails.schedule(source, Client.JAVA, mails.newKeys(MAILS), Duration.ofSeconds(1));
            Await.until(
                    "the primary's mails are copied",
                    Kafka.TIMEOUT,
                    () -> ScheduledMails.delivered(copy).size() == MAILS);
            assertNeitherIsPromotedAlone(standby);

            List<String> keys = mails.newKeys(2 * MAILS);
            mails.schedule(source, Client.JAVA, keys, Duration.ofSeconds(12));
            mails.cancel(source, Client.JAVA, keys.subList(MAILS, 2 * MAILS));
            Await.until(
                    "the schedules are copied",
                    Kafka.TIMEOUT,
                    () -> ScheduledMails.states(standby).stream()
                                    .mapToLong(ListSchedules.Result::waiting)
                                    .sum()
                            == MAILS);
            primary.node(0).kill();
            ScheduledMails.awaitHeldBack(standby, "until it is promoted");
            assertEquals(MAILS, ScheduledMails.delivered(copy).size());

            standby.run("links", "promote", "primary", "--topics", "mails,mails.later", "--force");
            ScheduledMails.awaitNoneWaiting(standby);
            mails.assertEachOnce(ScheduledMails.delivered(copy));

            primary.startAll();
            ScheduledMails.awaitHeldBack(primary, "may have taken over");
            assertEquals(MAILS, ScheduledMails.delivered(Kafka.of(primary)).size());
            primary.run("topics", "alter", ScheduledMails.TOPIC, "--delete-config", "schedule.standbys");
            ScheduledMails.awaitNoneWaiting(primary);
        }
    }

    @Test
    void aPromotionDuringDeliveriesLosesAndRepeatsNothing(@TempDir Path first, @TempDir Path second) throws Exception {
        try (TestCluster primary = new TestCluster(first);
                TestCluster standby = new TestCluster(second, "link-sync-interval=200ms")) {
            Kafka source = start(primary);
            Kafka copy = start(standby);
            ScheduledMails.createTopics(primary);
            standby.run("links", "create", "primary", "--from", source.bootstrap());
            mails.schedule(source, Client.JAVA, mails.newKeys(10 * MAILS), Duration.ofSeconds(8));
            Await.until(
                    "the first mails are copied",
                    Kafka.TIMEOUT,
                    () -> !ScheduledMails.delivered(copy).isEmpty());
            setPaused(primary, true);
            standby.run("links", "promote", "primary", "--topics", "mails,mails.later");
            setPaused(standby, false);
            ScheduledMails.awaitNoneWaiting(standby);
            mails.assertEachOnce(ScheduledMails.delivered(copy));
            assertTrue(
                    ScheduledMails.delivered(source).size() < 10 * MAILS,
                    "the primary has left no mail to the standby");
        }
    }

    @Test
    void aPlannedPromotionWaitsUntilTheSourceIsPaused(@TempDir Path first, @TempDir Path second) throws Exception {
        try (TestCluster primary = new TestCluster(first);
                TestCluster standby = new TestCluster(second, "link-sync-interval=200ms")) {
            Kafka source = start(primary);
            Kafka copy = start(standby);
            ScheduledMails.createTopics(primary);
            standby.run("links", "create", "primary", "--from", source.bootstrap());
            mails.schedule(source, Client.JAVA, mails.newKeys(MAILS), Duration.ofSeconds(1));
            Await.until(
                    "the mails are copied",
                    Kafka.TIMEOUT,
                    () -> ScheduledMails.delivered(copy).size() == MAILS);

            Image.Result early = standby.attempt("links", "promote", "primary", "--topics", "*", "--deadline", "8s");
            assertTrue(early.exit() != 0 && early.toString().contains("schedule.paused=true"), early::toString);

            setPaused(primary, true);
            Image.Result done = standby.attempt("links", "promote", "primary", "--topics", "*");
            assertTrue(done.exit() == 0 && done.out().contains("schedule.paused=false"), done::toString);
        }
    }

    private static void setPaused(TestCluster cluster, boolean isPaused) {
        try (GokafkaClient client = cluster.connect()) {
            client.topics()
                    .alterSettings(
                            ScheduledMails.TOPIC,
                            List.of(new AlterTopicConfig.Change(
                                    "schedule.paused",
                                    AlterTopicConfig.Operation.SET,
                                    Optional.of(String.valueOf(isPaused)))));
        }
    }

    private static void assertNeitherIsPromotedAlone(TestCluster standby) throws Exception {
        for (String topic : List.of(ScheduledMails.TOPIC, ScheduledMails.TARGET)) {
            Image.Result result = standby.attempt("links", "promote", "primary", "--topics", topic);
            assertTrue(result.exit() != 0 && result.err().contains("promote both topics"), result::toString);
        }
    }

    private static Kafka start(TestCluster cluster) throws IOException {
        cluster.add();
        cluster.startAll();
        return Kafka.of(cluster);
    }
}
