package io.gokafka.transport.kafka.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.DescribeConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KafkaBrokerConfigsTest {
    private static final List<DescribeConfig.Entry> OWN = List.of(
            own("id", "node3", DescribeConfig.Type.STRING),
            own("data-dir", "./data/${id}", DescribeConfig.Type.STRING),
            own("kafka-max-fetch-bytes", "1048588", DescribeConfig.Type.INT),
            own("transaction-max-timeout", "7d", DescribeConfig.Type.STRING),
            own("offsets-retention", "2h", DescribeConfig.Type.STRING),
            own("kafka-addr", "0.0.0.0:1", DescribeConfig.Type.STRING),
            own("kafka-advertised-addr", "a:1", DescribeConfig.Type.STRING),
            own("kafka-listeners", "ssl://b:2", DescribeConfig.Type.STRING));

    @Test
    void settingsHaveKafkasNamesAndKeepTheirSource() {
        assertEquals(
                Optional.of(new DescribeConfig.Entry(
                        "fetch.max.bytes",
                        Optional.of("1048588"),
                        DescribeConfig.Source.BROKER,
                        DescribeConfig.Type.INT,
                        true,
                        "kafka-max-fetch-bytes: What it is.")),
                find("fetch.max.bytes"));
    }

    @Test
    void timesAreInKafkasUnits() {
        assertEquals("604800000", value("transaction.max.timeout.ms"));
        assertEquals(
                DescribeConfig.Type.LONG,
                find("transaction.max.timeout.ms").orElseThrow().type());
        assertEquals("120", value("offsets.retention.minutes"));
    }

    @Test
    void listenersAreInKafkasForm() {
        assertEquals("PLAINTEXT://a:1,SSL://b:2", value("advertised.listeners"));
        assertEquals("PLAINTEXT:PLAINTEXT,SSL:SSL", value("listener.security.protocol.map"));
    }

    @Test
    void theFolderIsThatOfTheBroker() {
        assertEquals("./data/node3", value("log.dirs"));
        assertEquals("3", value("node.id"));
        assertEquals("3", value("broker.id"));
    }

    @Test
    void whatIsAlwaysSoIsToldAndWhatIsNotThereIsLeftOut() {
        assertEquals("4096", value("offset.metadata.max.bytes"));
        assertEquals(Optional.empty(), find("num.partitions"));
        assertTrue(KafkaBrokerConfigs.of(3, OWN, 3).stream().allMatch(DescribeConfig.Entry::readOnly));
    }

    private static String value(String name) {
        return find(name).flatMap(DescribeConfig.Entry::value).orElseThrow();
    }

    private static Optional<DescribeConfig.Entry> find(String name) {
        return KafkaBrokerConfigs.of(3, OWN, 3).stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst();
    }

    private static DescribeConfig.Entry own(String name, String value, DescribeConfig.Type type) {
        return new DescribeConfig.Entry(
                name, Optional.of(value), DescribeConfig.Source.BROKER, type, true, "What it is.");
    }
}
