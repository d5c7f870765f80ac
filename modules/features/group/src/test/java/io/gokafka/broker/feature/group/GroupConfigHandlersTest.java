package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeConfig.Entry;
import io.gokafka.api.request.DescribeConfig.Fallback;
import io.gokafka.api.request.DescribeConfig.Resource;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class GroupConfigHandlersTest {
    private static final String SESSION = "consumer.session.timeout.ms";

    private final BrokerWorld world = GroupBroker.create();

    @AfterEach
    void close() {
        world.close();
    }

    private static AlterGroupConfig alter(Operation operation, Optional<String> value) {
        return new AlterGroupConfig("readers", List.of(new Change(SESSION, operation, value)), false, false);
    }

    private Entry session() {
        return Await.result(world.send(new DescribeConfig(new Resource.Group("readers")))).entries().stream()
                .filter(entry -> entry.name().equals(SESSION))
                .findFirst()
                .orElseThrow();
    }

    private List<String> configured() {
        return Await.result(world.send(new ListConfiguredGroups())).groups();
    }

    @Test
    void aGroupsSettingsAreChangedToldAndTakenBack() {
        Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers()));
        Await.result(world.send(alter(Operation.SET, Optional.of("50000"))));
        assertEquals(Optional.of("50000"), session().value());
        assertEquals(Source.GROUP, session().source());
        assertEquals(List.of(new Fallback("45000", Source.DEFAULT)), session().fallbacks());
        assertEquals(List.of("readers"), configured());

        Await.result(world.send(alter(Operation.DELETE, Optional.empty())));
        assertEquals(Optional.of("45000"), session().value());
        assertEquals(Source.DEFAULT, session().source());
        assertEquals(List.of(), session().fallbacks());
        assertEquals(List.of(), configured());
    }

    @Test
    void aShareGroupsSettingIsStored() {
        Change earliest = new Change("share.auto.offset.reset", Operation.SET, Optional.of("earliest"));
        AlterGroupConfig request = new AlterGroupConfig("workers", List.of(earliest), false, false);

        Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers()));
        Await.result(world.send(request));
        assertEquals(
                new ShareGroupConfig.OffsetReset.Earliest(),
                ShareSettings.defaults()
                        .configOf(world.metadata.image(), "workers")
                        .autoOffsetReset());
    }

    @Test
    void onlyATopicWithThePrefixAndTheSettingTakesDeadLetters() {
        Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers()));
        List.of("dlq.closed", "dlq.open", "open").forEach(topic -> world.createTopic(topic, 1));
        Change enable = new Change(ShareSettings.TAKES_DEAD_LETTERS, Operation.SET, Optional.of("true"));
        List.of("dlq.open", "open")
                .forEach(topic -> Await.result(world.send(new AlterTopicConfig(topic, List.of(enable), false, false))));
        assertEquals(
                List.of("dlq.open"),
                Stream.of("dlq.closed", "dlq.missing", "dlq.open", "open")
                        .filter(topic -> ShareSettings.defaults()
                                .deadLetterProblem(world.metadata.image(), topic)
                                .isEmpty())
                        .toList());
    }
}
