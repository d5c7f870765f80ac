package io.gokafka.broker.feature.schedule;

import static io.gokafka.broker.lifecycle.WholeBrokers.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.common.topic.Murmur2;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The records, settings and users that a schedule topic refuses. */
@Tag("slow")
final class ScheduleRefusalsTest extends ScheduleFixture {
    @Test
    void aWrongRecordIsRefusedWithItsCause() {
        createBoth();
        ask(setting(target, "max.message.bytes", "1000"));
        Map.of(
                        "with no key",
                        new Record(0, 0, null, bytes("v"), List.of()),
                        "missing or empty",
                        at(future, "", "v"),
                        "deliver-at header is missing",
                        new Record(0, 0, bytes("k"), bytes(""), List.of()),
                        "cannot be parsed",
                        at("soon", "k", "v"),
                        "no time zone",
                        at("2027-03-01T09:00:00", "k", "v"),
                        "in seconds",
                        at("1803891600", "k", "v"),
                        "no separators",
                        at("202703010900", "k", "v"),
                        "a tombstone cannot be scheduled",
                        new Record(0, 0, bytes("k"), null, at(future, "k", "v").headers()),
                        "ten years",
                        at("1803891600000000", "k", "v"))
                .forEach((cause, record) ->
                        assertRefused(ErrorCode.INVALID_RECORD, cause, () -> send(at(future, "good", "v"), record)));
        assertRefused(ErrorCode.RECORD_TOO_LARGE, "max.message.bytes", () -> send(at(future, "k", "x".repeat(1000))));
        ask(setting(target, "confluent.value.schema.validation", "true"));
        assertRefused(ErrorCode.INVALID_RECORD, "schema ID", () -> send(at(future, "k", "v")));

        assertEquals(0, list().waiting());
        assertTrue(list().lastRefusal().contains("schema ID"));
    }

    @Test
    void aTombstoneWithoutAFutureTimeCancels() {
        createBoth();
        for (String time : List.of("2020-01-01T00:00:00Z", "0")) {
            send(at(future, "k", "v"));
            send(new Record(0, 0, bytes("k"), null, List.of(Header.of("deliver-at", time))));
            assertEquals(0, list().waiting(), time);
        }
    }

    @Test
    void headersAreLimitedAndCountAsMemory() {
        createBoth();
        Header[] many = Collections.nCopies(1000, Header.of("", "")).toArray(Header[]::new);
        assertRefused(ErrorCode.INVALID_RECORD, "1001 headers", () -> send(at(future, "k", "v", many)));

        send(IntStream.range(0, 50)
                .mapToObj(i -> at(future, "k" + i, "v", Arrays.copyOf(many, 999)))
                .toArray(Record[]::new));
        assertEquals(50, list().waiting());
        assertEquals(20, list().schedules().size(), "so many decoded records fit into 2 MiB");
    }

    @Test
    void aCancellationInAnOpenTransactionMakesRoomOnlyOnce() {
        createBoth();
        send(IntStream.range(0, MAX_WAITING)
                .mapToObj(i -> at(future, "k" + i, "v"))
                .toArray(Record[]::new));
        var end = sendInTransaction(replacements("first"));
        assertRefused(ErrorCode.STATE_LIMIT_REACHED, "memory limit", () -> send(replacements("second")));
        send(tombstone("k0"));
        end.accept(true);
    }

    private Record[] replacements(String prefix) {
        return IntStream.range(0, MAX_WAITING / 4)
                .boxed()
                .flatMap(i -> Stream.of(tombstone("k" + i), at(future, prefix + i, "v")))
                .toArray(Record[]::new);
    }

    @Test
    void aKeyInAnotherPartitionIsRefusedWithTheRemedy() {
        ask(creation(2));
        int own = Murmur2.partition(bytes("k"), 2);
        ask(produce(own, at(future, "k", "v")));

        assertRefused(
                ErrorCode.INVALID_RECORD, "partitioner=murmur2_random", () -> ask(produce(1 - own, tombstone("k"))));
        assertRefused(
                ErrorCode.INVALID_RECORD,
                "partitioner=murmur2_random",
                () -> ask(produce(1 - own, at(future, "k", "v"))));
        assertRefused(
                ErrorCode.INVALID_PARTITIONS,
                "cancellations",
                () -> ask(new CreatePartitions(later, 3, List.of(), false)));
    }

    @Test
    void aFullIndexTakesOnlyMovesAndCancellations() {
        createBoth();
        send(IntStream.range(0, MAX_WAITING)
                .mapToObj(i -> at(future, "k" + i, "v"))
                .toArray(Record[]::new));

        assertRefused(
                ErrorCode.STATE_LIMIT_REACHED,
                "limit for scheduled records has been reached",
                () -> send(at(future, "new", "v")));
        send(at(future, "k0", "moved"));
        send(tombstone("k1"));
        send(at(future, "new", "v"));
        assertEquals(MAX_WAITING, list().waiting());

        send(tombstone("k2"), at(future, "beside1", "v"), at(future, "beside2", "v"));
        assertEquals(MAX_WAITING + 1, list().waiting());
        assertRefused(
                ErrorCode.STATE_LIMIT_REACHED,
                "memory limit",
                () -> send(tombstone("unknown"), at(future, "beside3", "v")));
        Record[] beyondTheMargin = IntStream.range(0, MAX_WAITING / 4)
                .mapToObj(i -> i == 0 ? tombstone("k3") : at(future, "n" + i, "v"))
                .toArray(Record[]::new);
        assertRefused(ErrorCode.STATE_LIMIT_REACHED, "memory limit", () -> send(beyondTheMargin));
    }

    @Test
    void settingsThatWouldLoseRecordsAreRefused() {
        Map.of(
                        "cleanup.policy=compact,delete",
                        "without delete",
                        "schedule.target=" + later,
                        "points to schedule topic",
                        "schedule.target=__consumer_offsets",
                        "internal",
                        "errors.deadletterqueue.group.enable=true",
                        "cannot accept dead letters",
                        "delivery.delay.ms=5000",
                        "its own delivery time")
                .forEach((wrong, cause) -> assertRefused(
                        ErrorCode.INVALID_CONFIG,
                        cause,
                        () -> ask(creation(1, wrong, "message.timestamp.type=LogAppendTime"))));
        ask(creation(1));
        assertRefused(
                ErrorCode.INVALID_CONFIG,
                "is the target",
                () -> ask(new CreateTopic(
                        target, 1, 1, creation(1, "schedule.target=third").configs(), false)));
        createTarget();

        assertRefused(ErrorCode.INVALID_CONFIG, "a new topic", () -> ask(setting(target, "schedule.target", "third")));
        assertRefused(
                ErrorCode.INVALID_CONFIG,
                "would have no effect",
                () -> ask(setting(target, "schedule.paused", "true")));
        assertRefused(
                ErrorCode.INVALID_CONFIG,
                "never be delivered",
                () -> ask(new AlterTopicConfig(later, List.of(), true, false)));
    }

    @Test
    void aProducerNeedsTheRightOnTheTargetExceptToCancel() {
        createBoth();
        add(Acl.allow("ann", Operation.WRITE, ResourceType.TOPIC, later));

        assertRefused(
                ErrorCode.TOPIC_DENIED,
                target,
                () -> broker.callAs("ann", produce(0, tombstone("a"), at(PAST, "k", "denied"))));
        broker.callAs("ann", produce(0, tombstone("k")));
        add(Acl.allow("ann", Operation.WRITE, ResourceType.TOPIC, target));
        broker.callAs("ann", produce(0, at(PAST, "k", "allowed")));
        assertDelivered("allowed");
    }

    @Test
    void aRequestThatIsOlderThanItsTopicNeedsTheRightOnTheTarget() {
        createTarget();
        add(Acl.allow("ann", Operation.WRITE, ResourceType.TOPIC, later));
        before(request -> request instanceof Produce, _ -> {
            ask(creation(1));
            assertEquals(0, list().waiting());
        });
        assertRefused(ErrorCode.TOPIC_DENIED, "write", () -> broker.callAs("ann", produce(0, at(PAST, "k", "denied"))));
        assertDelivered();
    }

    @Test
    void recordsAreDeliveredWithThePresentRightsOfWhoChoseTheTarget() {
        createTarget();
        add(Acl.allow("*", Operation.ALL, ResourceType.TOPIC, later));
        assertRefused(ErrorCode.TOPIC_DENIED, "write", () -> broker.callAs("ann", creation(1)));
        add(Acl.allow("*", Operation.WRITE, ResourceType.TOPIC, target));
        broker.callAs("ann", creation(1, "schedule.owner=admin@127.0.0.1"));
        assertRefused(
                ErrorCode.TOPIC_DENIED,
                "secret",
                () -> broker.callAs("ann", setting(later, "schedule.target", "secret")));
        assertRefused(
                ErrorCode.INVALID_CONFIG,
                "super user",
                () -> broker.callAs("ann", setting(later, "schedule.owner", "")));

        add(new Acl("User:ann", "127.0.0.1", false, Operation.WRITE, ResourceType.TOPIC, target, false));
        send(at(PAST, "k", "waited"));
        assertTrue(list().problem().contains("user 'ann' set the target"), list()::problem);
        assertEquals(List.of(), values());
        broker.callAs("bob", setting(later, "schedule.target", target));
        assertDelivered("waited");
    }

    private void add(Acl acl) {
        ask(new AlterAcls(List.of(acl), List.of()));
    }
}
