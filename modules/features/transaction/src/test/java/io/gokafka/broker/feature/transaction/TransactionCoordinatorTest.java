package io.gokafka.broker.feature.transaction;

import static io.gokafka.broker.feature.transaction.CoordinatorWorld.FIRST;
import static io.gokafka.broker.feature.transaction.CoordinatorWorld.ID;
import static io.gokafka.broker.feature.transaction.CoordinatorWorld.SECOND;
import static io.gokafka.broker.feature.transaction.CoordinatorWorld.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers.Marker;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Transactions on a real log: what partitions are told, and when. */
final class TransactionCoordinatorTest {
    private final CoordinatorWorld world = new CoordinatorWorld();

    @AfterEach
    void close() {
        world.close();
    }

    private void awaitMarkers(int count) {
        Await.until(count + " markers are taken", () -> world.partitions.taken.size() >= count);
    }

    private TransactionState state() {
        return Await.result(world.coordinator.describe(new DescribeTransaction(ID)))
                .state();
    }

    private static Map<TopicPartition, ErrorCode> codes(JoinTransaction.Result result) {
        return result.failures().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().code()));
    }

    private static ProducerIdentity next(ProducerIdentity producer) {
        return new ProducerIdentity(producer.id(), (short) (producer.epoch() + 1));
    }

    @Test
    void everyPartitionIsToldOfTheEndAndTheNextTransactionBeginsAtOnce() {
        ProducerIdentity producer = world.init();
        long number = world.join(producer, FIRST);
        assertEquals(number, world.join(producer, SECOND));

        ProducerIdentity renewed = Await.result(world.ends(producer, true, true));

        assertEquals(next(producer), renewed);
        assertTrue(world.join(renewed, FIRST) > number, "without a word of CONCURRENT_TRANSACTIONS");
        assertEquals(
                Set.of(FIRST, SECOND),
                world.partitions.taken.stream().map(Marker::partition).collect(Collectors.toSet()));
        Marker marker = world.partitions.taken.getFirst();
        assertEquals(world.topics.mark("t").orElseThrow().id(), marker.topicId().orElseThrow());
        assertEquals(renewed, marker.producer());
        assertEquals(number, marker.number());
        assertTrue(marker.commits());
    }

    @Test
    void noPartitionIsToldOfAnOutcomeThatMayYetBeAnother() {
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        world.group.holdCommits();
        long before = world.logSize();
        CompletableFuture<ProducerIdentity> lost = world.ends(producer, true, true);
        Await.until("the outcome is proposed", () -> world.logSize() > before);
        world.group.follow(Optional.empty());
        assertEquals(ErrorCode.INDETERMINATE, refusal(lost));
        world.group.truncateUncommitted();
        world.group.commitsAtOnce();
        world.group.lead();
        world.awaitReady();

        Await.result(world.ends(producer, false, true));
        awaitMarkers(1);
        assertEquals(
                List.of(false),
                world.partitions.taken.stream().map(Marker::commits).toList());
    }

    @Test
    void aProducerOfTheFirstProtocolKeepsItsEpoch() {
        ProducerIdentity producer = world.init();
        long first = world.join(producer, FIRST);
        assertEquals(producer, Await.result(world.ends(producer, false, false)));
        assertTrue(world.join(producer, FIRST) > first);
        assertEquals(producer, world.partitions.taken.getFirst().producer());
    }

    @Test
    void markersAreRepeatedUntilTakenAndTheNextTransactionWaitsForThem() {
        world.partitions.refuse(FIRST);
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST, SECOND);
        ProducerIdentity renewed = Await.result(world.ends(producer, true, true));

        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, refusal(world.joins(renewed, SECOND)));
        assertEquals(TransactionState.COMMITTING, state());

        world.partitions.accept(FIRST);
        awaitMarkers(2);
        Await.until("it has ended", () -> state() == TransactionState.COMMITTED);
        world.join(renewed, SECOND);
    }

    @Test
    void aNewLeaderTellsPartitionsThatMayNotKnow() {
        world.partitions.refuse(FIRST);
        ProducerIdentity producer = world.init();
        long number = world.join(producer, FIRST);
        Await.result(world.ends(producer, true, true));
        Await.until("it is refused", () -> !world.partitions.refused.isEmpty());

        world.group.follow(Optional.empty());
        world.group.lead();
        world.awaitReady();
        world.partitions.accept(FIRST);
        world.tick();

        // A marker of the earlier term may still be on its way.
        int earlierTerm = world.partitions.refused.getFirst().coordinatorTerm();
        Marker marker = Await.value(
                "a marker of the new term",
                () -> world.partitions.taken.stream()
                        .filter(each -> each.coordinatorTerm() > earlierTerm)
                        .findFirst());
        assertEquals(number, marker.number());
    }

    @Test
    void thatATransactionHasEndedIsStoredInTheCourseOfTime() {
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        Await.result(world.ends(producer, true, true));
        awaitMarkers(1);
        Await.until("it has ended", () -> state() == TransactionState.COMMITTED);
        world.pass(Duration.ofSeconds(2));

        world.group.follow(Optional.empty());
        world.group.lead();
        world.awaitReady();
        assertEquals(TransactionState.COMMITTED, state(), "for who has not seen the markers, too");
    }

    @Test
    void aTransactionThatIsOpenForTooLongIsAborted() {
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        world.pass(Duration.ofSeconds(59));
        assertEquals(TransactionState.ONGOING, state());
        world.pass(Duration.ofSeconds(1));
        world.tick();

        awaitMarkers(1);
        assertEquals(next(producer), world.partitions.taken.getFirst().producer());
        assertEquals(ErrorCode.PRODUCER_FENCED, refusal(world.joins(producer, FIRST)));
        assertEquals(ErrorCode.PRODUCER_FENCED, refusal(world.ends(producer, true, true)));
        assertEquals(next(producer), Await.result(world.ends(producer, false, true)), "and it can go on");
    }

    @Test
    void anotherLeaderGivesOpenTransactionsTheirWholeTime() {
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        world.pass(Duration.ofSeconds(59));
        world.group.follow(Optional.empty());
        world.group.lead();
        world.awaitReady();
        world.pass(Duration.ofSeconds(59));
        assertEquals(TransactionState.ONGOING, state());
    }

    @Test
    void aNewInstanceAbortsWhatTheOneBeforeHasLeftOpen() {
        ProducerIdentity old = world.init();
        world.join(old, FIRST);

        ProducerIdentity successor = world.init();

        assertEquals(old.id(), successor.id());
        Marker marker = world.partitions.taken.getFirst();
        assertTrue(marker.producer().epoch() > old.epoch()
                && successor.epoch() > marker.producer().epoch());
        assertEquals(ErrorCode.PRODUCER_FENCED, refusal(world.ends(old, true, true)));
        assertEquals(ErrorCode.PRODUCER_FENCED, refusal(world.ends(old, false, false)));
        assertEquals(ErrorCode.PRODUCER_FENCED, refusal(world.asksForIdentity(ID, Optional.of(old))));
    }

    @Test
    void aFenceWhoseAppendFailedIsMadeOnce() {
        ProducerIdentity old = world.init();
        world.join(old, FIRST);
        world.group.holdCommits();
        CompletableFuture<ProducerIdentity> lost = world.asksForIdentity(ID, Optional.empty());
        Await.until("the coordinator has proposed it", () -> {
            world.group.follow(Optional.empty());
            return lost.isDone();
        });
        world.group.truncateUncommitted();
        world.group.commitsAtOnce();
        world.group.lead();
        world.awaitReady();

        assertEquals(old.epoch() + 2, world.init().epoch(), "one for the transaction's end, one for the new instance");
    }

    @Test
    void aTopicThatWasDeletedIsNotWaitedFor() {
        world.partitions.refuse(FIRST);
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        Await.result(world.ends(producer, true, true));
        world.topics.delete("t");
        Await.until("it has ended", () -> state() == TransactionState.COMMITTED);
        assertEquals(List.of(), world.partitions.taken);
    }

    @Test
    void inALaterTopicOfTheNameNothingEndsButWhatIsOpenThere() {
        world.partitions.refuse(FIRST);
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        ProducerIdentity renewed = Await.result(world.ends(producer, true, true));
        // The topic is replaced in one step. Its leader may have heard of it before the coordinator, and taken records.
        world.topics.create("t");
        world.partitions.accept(FIRST);
        Await.until("it has ended", () -> state() == TransactionState.COMMITTED);

        Marker last = world.partitions.taken.getLast();
        assertEquals(world.topics.mark("t").orElseThrow().id(), last.topicId().orElseThrow());
        assertEquals(0, last.number(), "whichever is open");
        world.join(renewed, FIRST);
    }

    @Test
    void aCoordinatorThatKnowsLessThanTheOneBeforeTellsTheRightTopic() {
        ProducerIdentity producer = world.init();
        TopicMark before = world.topics.mark("t").orElseThrow();
        world.topics.delete("t");
        world.topics.create("t");
        TopicMark now = world.topics.mark("t").orElseThrow();
        world.join(producer, FIRST);

        world.topics.show("t", before);
        assertEquals(Map.of(), codes(Await.result(world.verifies(producer, FIRST))));
        world.join(producer, SECOND);
        world.topics.show("t", now);

        Await.result(world.ends(producer, true, true));
        awaitMarkers(2);
        assertEquals(
                Set.of(now.id()),
                world.partitions.taken.stream()
                        .map(marker -> marker.topicId().orElseThrow())
                        .collect(Collectors.toSet()));
    }

    @Test
    void aCoordinatorThatWasDeposedAnswersNothing() {
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        Await.result(world.ends(producer, true, false));
        assertEquals(producer, Await.result(world.ends(producer, true, false)), "a repetition");

        world.group.becomeStale();

        assertEquals(ErrorCode.NOT_COORDINATOR, refusal(world.ends(producer, true, false)));
        assertEquals(ErrorCode.NOT_COORDINATOR, refusal(world.verifies(producer, FIRST)));
        assertEquals(
                ErrorCode.NOT_COORDINATOR, refusal(world.joins(next(producer), FIRST)), "it may be right elsewhere");
    }

    @Test
    void partitionsAreVerifiedThatHaveJoinedBefore() {
        ProducerIdentity producer = world.init();
        long number = world.join(producer, FIRST);
        JoinTransaction.Result joined = Await.result(world.verifies(producer, FIRST));
        assertEquals(number, joined.number());
        assertTrue(joined.failures().isEmpty());
        assertEquals(
                Map.of(SECOND, ErrorCode.INVALID_TRANSACTION_STATE),
                codes(Await.result(world.verifies(producer, SECOND))));
    }

    @Test
    void aPartitionThatThereIsNotKeepsAllFromJoining() {
        ProducerIdentity producer = world.init();
        TopicPartition none = new TopicPartition("none", 0);
        TopicPartition own = new TopicPartition(TransactionsState.TOPIC, 0);
        JoinTransaction.Result refused = Await.result(world.joins(producer, FIRST, none, own));
        assertEquals(Map.of(none, ErrorCode.UNKNOWN_TOPIC, own, ErrorCode.INTERNAL_TOPIC), codes(refused));
        assertEquals(TransactionState.EMPTY, state());
    }

    @Test
    void partitionsThatAskAtTheSameTimeJoinTogether() {
        ProducerIdentity producer = world.init();
        world.group.holdCommits();
        List<CompletableFuture<JoinTransaction.Result>> answers = IntStream.range(0, 12) // two of them there are not
                .mapToObj(partition -> world.joins(producer, new TopicPartition("t", partition)))
                .toList();
        Await.until("all are answered", () -> {
            world.group.commit();
            return answers.stream().allMatch(CompletableFuture::isDone);
        });
        assertEquals(
                2,
                answers.stream()
                        .filter(a -> !Await.result(a).failures().isEmpty())
                        .count());
        assertEquals(
                1,
                answers.stream()
                        .limit(10)
                        .map(a -> Await.result(a).number())
                        .distinct()
                        .count());

        long before = world.logSize();
        List<CompletableFuture<JoinTransaction.Result>> others = IntStream.range(0, 10)
                .mapToObj(partition -> world.joins(producer, new TopicPartition("u", partition)))
                .toList();
        Await.until("all are answered", () -> {
            world.group.commit();
            return others.stream().allMatch(CompletableFuture::isDone);
        });
        assertEquals(2, world.logSize() - before, "the first alone, and the others with one change");
    }

    @Test
    void aGroupJoinsWithThePartitionOfItsOffsets() {
        ProducerIdentity producer = world.init();
        Await.result(
                world.coordinator.join(new JoinTransaction(ID, producer, List.of(), Optional.of("readers"), false)));
        Await.result(world.ends(producer, true, true));
        awaitMarkers(1);
        assertEquals(
                TopicNames.CONSUMER_OFFSETS,
                world.partitions.taken.getFirst().partition().topic());
    }

    @Test
    void idsThatAreNotUsedMakeRoomForOthers() {
        for (String id : List.of("a", "b", "c")) {
            Await.result(world.asksForIdentity(id, Optional.empty()));
        }
        assertEquals(ErrorCode.OVERLOADED, refusal(world.asksForIdentity(ID, Optional.empty())));
        world.pass(Duration.ofDays(7));
        ProducerIdentity producer = world.init();
        assertEquals(1, Await.result(world.coordinator.list()).size());

        world.join(producer, FIRST);
        world.pass(Duration.ofDays(8));
        assertNotEquals(TransactionState.ONGOING, state(), "it was aborted, and is not forgotten with it");
    }

    @Test
    void aClockThatGoesBackAnHourHoldsUpNoEndAndNoTimeout() {
        ProducerIdentity producer = world.init();
        world.join(producer, FIRST);
        world.tick();
        world.wallBehind = Duration.ofHours(1);
        world.pass(Duration.ofSeconds(60));
        world.wallBehind = Duration.ofHours(2);
        long beforeEnd = world.logSize();

        Await.until("the end is stored", () -> {
            world.tick();
            return world.logSize() > beforeEnd;
        });
        assertEquals(TransactionState.ABORTED, state());
    }
}
