package io.gokafka.transport.kafka.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeConfig.Fallback;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Wire;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Settings of groups, what settings fall back to, and what has any. */
class GroupConfigApisTest {
    private static final String SESSION = "consumer.session.timeout.ms";

    private final Asked broker = ClusterSamples.broker()
            .with(
                    DescribeConfig.class,
                    question -> new DescribeConfig.Result(
                            switch (question.resource()) {
                                case DescribeConfig.Resource.Topic _ ->
                                    List.of(
                                            entry(
                                                    "retention.ms",
                                                    new Fallback("5000", Source.TOPIC),
                                                    new Fallback("7000", Source.BROKER),
                                                    new Fallback("604800000", Source.DEFAULT)),
                                            entry("no.synonym", new Fallback("1", Source.DEFAULT)));
                                case DescribeConfig.Resource.Group _ ->
                                    List.of(entry(
                                            SESSION,
                                            new Fallback("60000", Source.GROUP),
                                            new Fallback("45000", Source.DEFAULT)));
                                case DescribeConfig.Resource.Broker _ ->
                                    List.of(entry(
                                            "kafka-max-fetch-bytes",
                                            new Fallback("2000000", Source.BROKER),
                                            new Fallback("1048588", Source.DEFAULT)));
                            }));

    private static DescribeConfig.Entry entry(String name, Fallback used, Fallback... next) {
        return new DescribeConfig.Entry(
                name, Optional.of(used.value()), used.source(), DescribeConfig.Type.INT, false, "", List.of(next));
    }

    private DescribeConfigsResult describe(int type, String name) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType((byte) type)
                        .setResourceName(name)
                        .setConfigurationKeys(null)));
        return Wire.call(DescribeConfigsResponseData.class, new DescribeConfigsApi(broker), request, 4)
                .results()
                .getFirst();
    }

    private List<String> synonyms(int type, String name, String setting) {
        return describe(type, name).configs().stream()
                .filter(config -> config.name().equals(setting))
                .flatMap(config -> config.synonyms().stream())
                .map(synonym -> synonym.name() + "=" + synonym.value() + " " + synonym.source())
                .toList();
    }

    @Test
    void whatASettingFallsBackToIsToldDownToTheDefault() {
        assertEquals(
                List.of("retention.ms=5000 1", "log.retention.ms=7000 4", "log.retention.ms=604800000 5"),
                synonyms(ConfigValues.TOPIC, "orders", "retention.ms"));
        assertEquals(List.of(), synonyms(ConfigValues.TOPIC, "orders", "no.synonym"));
        assertEquals(
                List.of(SESSION + "=60000 8", "group.consumer.session.timeout.ms=45000 5"),
                synonyms(ConfigValues.GROUP, "readers", SESSION));
        assertEquals(
                List.of("fetch.max.bytes=2000000 4", "fetch.max.bytes=1048588 5"),
                synonyms(ConfigValues.BROKER, "2", "fetch.max.bytes"));
    }

    @Test
    void aGroupsSettingsAreChangedAndANameIsNeeded() {
        assertEquals(List.of(Errors.NONE, Errors.INVALID_REQUEST), alter(SESSION, "readers", ""));
        AlterGroupConfig asked = broker.only(AlterGroupConfig.class);
        assertEquals("readers", asked.group());
        assertEquals(SESSION, asked.changes().getFirst().name());
        assertEquals(
                Errors.INVALID_REQUEST.code(), describe(ConfigValues.GROUP, "").errorCode());
    }

    @Test
    void aSettingThatGroupsDoNotHaveIsRefused() {
        broker.failing(AlterGroupConfig.class, ErrorCode.INVALID_CONFIG);
        assertEquals(List.of(Errors.INVALID_CONFIG), alter("flush.ms", "readers"));
    }

    private List<Errors> alter(String setting, String... groups) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        for (String group : groups) {
            var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(ConfigValues.GROUP)
                    .setResourceName(group);
            resource.configs()
                    .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                            .setName(setting)
                            .setValue("60000"));
            request.resources().add(resource);
        }
        return Wire.call(IncrementalAlterConfigsResponseData.class, new IncrementalAlterConfigsApi(broker), request, 1)
                .responses()
                .stream()
                .map(response -> Errors.forCode(response.errorCode()))
                .toList();
    }

    @Test
    void thereAreNoMetricsOfClients() {
        DescribeConfigsResult none = describe(ConfigValues.CLIENT_METRICS, "all");
        assertEquals(Errors.NONE.code(), none.errorCode());
        assertEquals(List.of(), none.configs());
        assertEquals(List.of(), list(0));
    }

    @Test
    void whatHasSettingsIsListed() {
        assertEquals(List.of("readers 32"), list(1, ConfigValues.GROUP));
        assertEquals(List.of("1 4", "2 4", "3 4"), list(1, ConfigValues.BROKER));
        assertTrue(list(1).containsAll(List.of("orders 2", "readers 32", "3 8")));
    }

    private List<String> list(int version, Byte... types) {
        return Wire.call(
                        ListConfigResourcesResponseData.class,
                        new ListConfigResourcesApi(broker),
                        new ListConfigResourcesRequestData().setResourceTypes(List.of(types)),
                        version)
                .configResources()
                .stream()
                .map(resource -> resource.resourceName() + " " + resource.resourceType())
                .toList();
    }
}
