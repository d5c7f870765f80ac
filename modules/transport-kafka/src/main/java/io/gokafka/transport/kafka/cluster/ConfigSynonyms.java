package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.request.DescribeConfig.Entry;
import io.gokafka.api.request.DescribeConfig.Fallback;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.common.topic.TopicSynonyms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;

/** A setting's fallback chain: the effective value, then the value in the broker's configuration, then the default. */
final class ConfigSynonyms {
    private ConfigSynonyms() {}

    /** The synonyms of a topic, group or broker setting. */
    static List<DescribeConfigsSynonym> of(Entry entry, byte resource) {
        Stream<Fallback> used = entry.value().map(value -> new Fallback(value, entry.source())).stream();
        return Stream.concat(used, entry.fallbacks().stream())
                .flatMap(value -> name(entry.name(), value.source(), resource).stream()
                        .map(name -> new DescribeConfigsSynonym()
                                .setName(name)
                                .setValue(value.value())
                                .setSource(ConfigValues.source(value.source()))))
                .toList();
    }

    private static Optional<String> name(String setting, Source source, byte resource) {
        boolean isOwn = resource == ConfigValues.BROKER || source == Source.TOPIC || source == Source.GROUP;
        if (isOwn) {
            return Optional.of(setting);
        }
        return setting.startsWith("consumer.")
                ? Optional.of("group." + setting)
                : Optional.ofNullable(TopicSynonyms.ON_BROKERS.get(setting));
    }
}
