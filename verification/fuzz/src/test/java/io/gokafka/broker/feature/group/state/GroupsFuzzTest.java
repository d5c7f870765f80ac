package io.gokafka.broker.feature.group.state;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicMember;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.fuzz.StateFuzz;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class GroupsFuzzTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final SortedSet<TopicPartition> PARTITIONS =
            new TreeSet<>(List.of(FIRST, new TopicPartition("orders", 5)));
    private static final Duration TIME = Duration.ofSeconds(30);
    private static final List<JoinGroup.Protocol> PROTOCOLS = List.of(new JoinGroup.Protocol("range", hex("0001")));
    private static final StoredOffset OFFSET =
            new StoredOffset(new CommittedOffset(17, "note", 1000, 2), Optional.of(new TopicMark(new UUID(1, 2), 3)));
    private static final Member MEMBER = new Member(
            new Identity("client", "host:1", Optional.of("instance"), Optional.of("east")),
            TIME,
            new Subscription(new TreeSet<>(List.of("orders")), Optional.of("o.*"), Optional.of("uniform")),
            2,
            1,
            PARTITIONS,
            new TreeSet<>(),
            Optional.of(new ClassicTraits(TIME, PROTOCOLS)));
    private static final ClassicGeneration GENERATION = new ClassicGeneration(
            4,
            "consumer",
            Optional.of("range"),
            Optional.of("m"),
            0,
            new TreeMap<>(Map.of(
                    "m", new ClassicMember(Optional.empty(), "client", "host:1", TIME, TIME, PROTOCOLS, hex("07")))));

    private static final List<StateRecord> RECORDS = Stream.of(
                    new GroupRecord.Offset("g", FIRST, Optional.of(OFFSET)),
                    new GroupRecord.Offset(
                            "h", FIRST, Optional.of(new StoredOffset(CommittedOffset.of(1), Optional.empty()))),
                    new GroupRecord.Header("g", Optional.of(new GroupHeader(2, 0, new TreeMap<>(Map.of("orders", 6))))),
                    new GroupRecord.Membership("g", "m", Optional.of(MEMBER)),
                    new GroupRecord.Target("g", "m", Optional.of(PARTITIONS)),
                    new GroupRecord.Classic("h", Optional.of(GENERATION)),
                    new GroupRecord.Pending("g", FIRST, new PendingOffset(7, (short) 1, 9, OFFSET)),
                    new GroupRecord.End("g", 7, (short) 1, 8, true),
                    new GroupRecord.ShareEpoch("s", Optional.of(2)),
                    new GroupRecord.ShareMembership(
                            "s",
                            "m",
                            Optional.of(new ShareMember(
                                    "client",
                                    "host:1",
                                    Optional.of("east"),
                                    new TreeSet<>(List.of("orders")),
                                    2,
                                    1,
                                    PARTITIONS,
                                    7))),
                    new GroupRecord.Membership("g", "n", Optional.empty()))
            .map(GroupRecordCodec::encode)
            .toList();

    @Test
    void records() throws Exception {
        StateFuzz.records("groups", GroupsState::new, RECORDS).run();
    }

    @Test
    void snapshots() throws Exception {
        StateFuzz.images(
                        "groups",
                        GroupsState::new,
                        RECORDS,
                        state -> state.groups().stream().map(Group::records).toList())
                .refuses(hex("0201")) // -1 records
                .run();
    }
}
