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
import io.gokafka.broker.feature.contract.GroupConfigs;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.Marks;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.tck.consensus.Await;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

        Await.result(world.send(request));
        assertEquals(
                new ShareGroupConfig.OffsetReset.Earliest(),
                ShareSettings.defaults()
                        .configOf(world.metadata.image(), "workers")
                        .autoOffsetReset());
    }

    @Test
    void anImportReportsASettingThatThisClusterRejectsAndCopiesTheRest() throws InterruptedException {
        GroupConfigs source = new GroupConfigs(Map.of("share.delivery.count.limit", "1000", SESSION, "50000"));
        ImportTerms terms = new ImportTerms(
                "link source", Map.of(), _ -> true, Set.of(), new MarksInMemory(new HashSet<>()), false, 1, 1, false);

        ImportReport report = PortableStates.of(world.features)
                .find(GroupConfigs.class)
                .orElseThrow()
                .importFrom("workers", source, terms);

        assertEquals(
                List.of(Finding.Kind.MISSING),
                report.findings().stream().map(Finding::kind).toList());
        assertEquals(
                Map.of(SESSION, "50000"), world.metadata.image().groupConfigs().get("workers"));
    }

    private record MarksInMemory(Set<String> all) implements Marks {
        @Override
        public void change(Collection<String> added, Collection<String> removed) {
            all.addAll(added);
            all.removeAll(removed);
        }
    }

    @Test
    void onlyATopicWithThePrefixAndTheSettingTakesDeadLetters() {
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
