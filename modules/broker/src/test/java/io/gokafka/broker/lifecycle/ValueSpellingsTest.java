package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeBrokerConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every setting of a type accepts the same spellings, wherever it is set. A new setting is covered by being described. */
@NullMarked
@Tag("slow")
final class ValueSpellingsTest {
    @AutoClose
    private final WholeBrokers broker;

    ValueSpellingsTest(@TempDir Path folder) {
        broker = new WholeBrokers(folder).startCluster(1);
        Await.until(
                "the feature level",
                () -> broker.context().kernel().metadata().image().level().includes(FeatureLevel.NEWEST));
    }

    @Test
    void topicsGroupsAndBrokersAcceptEachSpellingOfTheirDefaults() {
        broker.retry(new CreateTopic("orders", 1, 1, Map.of(), false));
        assertSpellings(
                broker.call(new DescribeConfig(new DescribeConfig.Resource.Topic("orders")))
                        .entries(),
                change -> new AlterTopicConfig("orders", List.of(change), false, true));
        assertSpellings(
                broker.call(new DescribeConfig(new DescribeConfig.Resource.Group("billing")))
                        .entries(),
                change -> new AlterGroupConfig("billing", List.of(change), false, true));
        assertSpellings(
                broker.call(new DescribeBrokerConfig(Optional.empty())).entries(),
                change -> new AlterBrokerConfig(Optional.empty(), List.of(change), false, true));
    }

    @Test
    void aBooleanIsStoredAsEarlierVersionsReadIt() {
        broker.retry(new CreateTopic("orders", 1, 1, Map.of("preallocate", "FALSE"), false));
        broker.call(new AlterTopicConfig("orders", List.of(set(DeadLetter.TOPIC_SWITCH, "True")), false, false));

        assertEquals(
                Map.of("preallocate", "false", DeadLetter.TOPIC_SWITCH, "true"),
                broker.context()
                        .kernel()
                        .metadata()
                        .image()
                        .topic("orders")
                        .orElseThrow()
                        .configs());
    }

    private void assertSpellings(List<DescribeConfig.Entry> settings, Function<Change, Request<?>> request) {
        List<String> rejected = new ArrayList<>();
        int tried = 0;
        for (DescribeConfig.Entry setting : settings) {
            String usual = setting.value().orElse("");
            if (rejection(request.apply(set(setting.name(), usual))).isEmpty()) {
                for (String spelling : spellings(setting, usual)) {
                    tried++;
                    rejection(request.apply(set(setting.name(), spelling))).ifPresent(rejected::add);
                }
            }
        }
        assertEquals(List.of(), rejected);
        assertTrue(tried > settings.size(), "only " + tried + " spellings were tried");
    }

    private static List<String> spellings(DescribeConfig.Entry setting, String usual) {
        return switch (setting.type()) {
            case BOOLEAN -> List.of(usual.toUpperCase(Locale.ROOT), " " + usual + " ");
            case INT, LONG ->
                usual.matches("\\d+")
                        ? List.of("+" + usual, " " + usual + " ", setting.name().endsWith(".ms") ? usual + "ms" : usual)
                        : List.of();
            default -> List.of();
        };
    }

    private Optional<String> rejection(Request<?> request) {
        try {
            broker.call(request);
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(e.failure().message());
        }
    }

    private static Change set(String name, String value) {
        return new Change(name, AlterTopicConfig.Operation.SET, Optional.of(value));
    }
}
