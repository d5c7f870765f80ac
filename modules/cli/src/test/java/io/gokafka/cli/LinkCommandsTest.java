package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.DescribeLinks.State;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.api.request.VerifyLink;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LinkCommandsTest {
    private static final List<HostPort> KAFKA = List.of(new HostPort("127.0.0.1", 27092));

    private final FakeCluster cluster = new FakeCluster()
            .answering(AlterLink.class, _ -> new AlterLink.Result())
            .answering(PromoteTopics.class, _ -> new PromoteTopics.Result(List.of("orders")))
            .answering(VerifyLink.class, _ -> verified(10));

    @Test
    void aCheckShowsThePlanAndFailsAtAnObstacle() {
        CheckLink.Topic topic = new CheckLink.Topic("orders", 3, 1_200, OptionalLong.of(2_500_000));
        cluster.answering(
                CheckLink.class,
                _ -> new CheckLink.Result("c", List.of(topic), 1, 0, 0, List.of(), List.of(), List.of("It exists.")));

        Shell.Result result = run("links check --from 127.0.0.1:27092 --topics orders*,users");

        assertEquals("""
                TOPIC   PARTITIONS  OFFSETS  SIZE
                orders           3    1,200  2.5 MB

                To copy: 1 topic (2.5 MB per replica), offsets for 1 group, 0 queues, 0 schema versions, 0 ACLs, 0 quotas.

                Blockers:
                - It exists.
                """, result.out());
        assertEquals(1, result.code());
        assertEquals(
                List.of(new CheckLink(new SourceContact(KAFKA, Map.of()), LinkScope.ofTopics("orders*", "users"))),
                cluster.asked(CheckLink.class));
    }

    @Test
    void aPromotionIsAwaitedAndTellsItsLoss() {
        Deque<DescribeLinks.Result> answers = new ArrayDeque<>(List.of(
                link(State.PROMOTING, "", CopyStatus.State.STOPPED),
                link(State.PROMOTED, "Lost: 2 offsets.", CopyStatus.State.PROMOTED)));
        cluster.answering(DescribeLinks.class, _ -> answers.remove());

        Shell.Result result = run("links promote old --topics orders --force");

        assertEquals("promoted topic orders: Lost: 2 offsets.\n", result.out());
        assertEquals(0, result.code());
    }

    @Test
    void nobodyWaitsForAStoppedPartition() {
        cluster.answering(
                DescribeLinks.class, _ -> link(State.PROMOTING, "partition 0 has stopped", CopyStatus.State.STOPPED));

        assertEquals(1, run("links promote old --topics orders").code());
    }

    @Test
    void aDifferenceFailsTheVerification() {
        cluster.withTopic("orders", 1)
                .answering(DescribeLinks.class, _ -> link(State.COPYING, "", CopyStatus.State.COPYING))
                .answering(
                        VerifyCopy.class,
                        step -> new VerifyCopy.Result(
                                step.from() + 5,
                                step.from() > 0,
                                2,
                                10,
                                0,
                                Optional.of("differs").filter(_ -> step.from() > 0)));

        Shell.Result result = run("links verify old --topics ord* --output json");

        assertTrue(result.out().contains("\"upTo\":10,\"batches\":4"), result.out());
        assertEquals(1, result.code());
    }

    @Test
    void aTopicThatIsLeftBehindFailsThePromotion() {
        cluster.answering(
                DescribeLinks.class,
                _ -> link(
                        topic("orders", State.PROMOTED, "", CopyStatus.State.PROMOTED),
                        notCopied("orders-eu"),
                        topic("orders-new", State.COPYING, "", CopyStatus.State.COPYING),
                        notCopied("users")));

        Shell.Result result = run("links promote old --topics orders*");

        assertEquals("""
                promoted topic orders
                not copying topic orders-eu: it exists here
                still copying topic orders-new
                """, result.out());
        assertEquals(1, result.code());
        assertEquals(0, run("links promote old --topics orders").code());
    }

    @Test
    void whatIsNotBeingCopiedFailsTheVerification() {
        cluster.withTopic("orders", 1)
                .answering(VerifyCopy.class, _ -> new VerifyCopy.Result(10, true, 0, 0, 0, Optional.empty()))
                .answering(DescribeLinks.class, _ -> link(State.COPYING, "", CopyStatus.State.COPYING));
        Shell.Result whole = run("links verify old");
        assertTrue(whole.out().contains("Compared: 1 queue.") && whole.err().contains("Passwords"), whole::toString);
        assertEquals(0, whole.code());

        cluster.answering(VerifyLink.class, _ -> verified(10, "Positions of queues differ: mailer."));
        Shell.Result missing = run("links verify old");
        assertTrue(missing.err().contains("queues differ: mailer"), missing.err());
        assertEquals(1, missing.code());

        cluster.answering(VerifyLink.class, _ -> verified(12));
        Shell.Result behind = run("links verify old --deadline 1ms");
        assertTrue(behind.err().contains("orders-0 is missing 2 offsets"), behind.err());
        assertEquals(1, behind.code());

        cluster.answering(DescribeLinks.class, _ -> link(State.COPYING, "", CopyStatus.State.STOPPED));
        Shell.Result stopped = run("links verify old");
        assertTrue(stopped.err().contains("orders-0 has stopped"), stopped.err());
        assertEquals(1, stopped.code());
    }

    @Test
    void aPromotionEndsAtItsDeadlineAndFailsAtALossThatNobodyHasAccepted() {
        cluster.answering(DescribeLinks.class, _ -> link(State.PROMOTING, "waits", CopyStatus.State.COPYING));
        Shell.Result late = run("links promote old --topics orders --deadline 1ms");
        assertTrue(late.err().contains("use --deadline") && late.err().contains("--cancel"), late.err());
        assertEquals(1, late.code());

        cluster.answering(
                DescribeLinks.class,
                _ -> link(new DescribeLinks.Topic("orders", State.PROMOTED, 1, "Lost: 2 offsets.", List.of(), true)));
        assertEquals(1, run("links promote old --topics orders").code());
        assertEquals(0, run("links promote old --topics orders --force").code());
    }

    @Test
    void alterKeepsWhatNoFlagNames() {
        cluster.answering(DescribeLinks.class, _ -> link(State.COPYING, "", CopyStatus.State.COPYING));

        assertEquals(0, run("links alter old --exclude tmp* --rate 1MiB").code());

        LinkScope scope =
                new LinkScope(List.of("orders"), List.of("tmp*"), List.of("*"), false, false, 0, false, false);
        assertEquals(
                List.of(new AlterLink("old", Optional.empty(), Optional.of(scope), OptionalLong.of(1 << 20))),
                cluster.asked(AlterLink.class));
    }

    @Test
    void aclsQuotasAndOverwritingAreSwitchedOffOneByOne() {
        cluster.answering(DescribeLinks.class, _ -> link(scope(true, true, true)));
        for (String flag : List.of("--no-acls", "--no-quotas", "--no-overwrite")) {
            assertEquals(0, run("links alter old " + flag).code());
        }
        assertEquals(
                List.of(scope(false, true, true), scope(true, false, true), scope(true, true, false)),
                cluster.asked(AlterLink.class).stream()
                        .map(change -> change.scope().orElseThrow())
                        .toList());
    }

    private static LinkScope scope(boolean acls, boolean quotas, boolean overwrites) {
        return new LinkScope(List.of("orders"), List.of("tmp"), List.of("*"), acls, quotas, 3, true, overwrites);
    }

    @Test
    void incompleteCommandsAreRefused() {
        for (String words : List.of(
                "create old",
                "alter old",
                "alter old --acls --no-acls",
                "alter old --rate 0",
                "promote old",
                "promote old --topics a --force --cancel")) {
            assertEquals(2, run("links " + words).code(), words);
        }
    }

    private static VerifyLink.Result verified(long end, String... missing) {
        return new VerifyLink.Result(
                List.of(new VerifyLink.End("orders", 0, end)),
                0,
                List.of("1 queue"),
                List.of(missing),
                List.of("Passwords are not copied."));
    }

    private static DescribeLinks.Result link(State state, String note, CopyStatus.State partition) {
        return link(topic("orders", state, note, partition));
    }

    private static DescribeLinks.Topic topic(String name, State state, String note, CopyStatus.State partition) {
        CopyStatus status = new CopyStatus(
                new UUID(0, 1), 0, partition, 10, OptionalLong.of(12), false, 0, "", OptionalLong.empty());
        return new DescribeLinks.Topic(name, state, 1, note, List.of(status), false);
    }

    private static DescribeLinks.Topic notCopied(String name) {
        return new DescribeLinks.Topic(name, State.NOT_COPIED, 0, "it exists here", List.of(), false);
    }

    private static DescribeLinks.Result link(DescribeLinks.Topic... topics) {
        return link(LinkScope.ofTopics("orders"), topics);
    }

    private static DescribeLinks.Result link(LinkScope scope, DescribeLinks.Topic... topics) {
        OptionalLong none = OptionalLong.empty();
        return new DescribeLinks.Result(List.of(new DescribeLinks.Link(
                new LinkSummary("old", KAFKA, false, 1, 0, 0, 0, 0, 2, 0, none, none, List.of()),
                "c",
                scope,
                0,
                List.of(topics),
                List.of())));
    }

    private Shell.Result run(String command) {
        return new Shell(cluster).run(command.split(" "));
    }
}
