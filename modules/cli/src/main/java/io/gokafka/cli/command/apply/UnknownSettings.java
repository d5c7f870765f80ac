package io.gokafka.cli.command.apply;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.topic.TopicSetting;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.Manifest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Distinguishes a plugin's topic settings from misspelled names, which only the brokers can do. A misspelling is reported with its line.
 */
record UnknownSettings(LiveState live, Manifest.Topic topic) {
    /** Plans the topic. Throws {@link CliException} for a setting that the brokers do not know either. */
    Optional<Step> check(Supplier<Optional<Step>> planning) {
        Optional<Step> step;
        try {
            step = planning.get();
        } catch (CliException e) {
            if (e.getCause() instanceof RequestException rejection && rejection.code() == ErrorCode.INVALID_CONFIG) {
                blameLine(String.valueOf(rejection.getMessage()));
            }
            throw e;
        }
        if (!topic.unknown().isEmpty() && step.filter(Step::isUnchecked).isPresent()) {
            describedNames().ifPresent(this::rejectOthers);
        }
        return step;
    }

    private void blameLine(String rejection) {
        topic.unknown().forEach((name, place) -> {
            if (rejection.contains("setting '" + name + "'")) {
                throw place.error(rejection);
            }
        });
    }

    private void rejectOthers(List<String> known) {
        topic.unknown().forEach((name, place) -> {
            if (!known.contains(name)) {
                var _ = place.parsed(() -> TopicSetting.named(name));
            }
        });
    }

    /** Any topic's description lists all settings. Empty if there is no topic, or the user may not see its settings. */
    private Optional<List<String>> describedNames() {
        if (live.topics().isEmpty()) {
            return Optional.empty();
        }
        String sample = live.topics().containsKey(topic.name())
                ? topic.name()
                : live.topics().firstKey();
        try {
            return Optional.of(
                    live.client().ask(new DescribeConfig(new DescribeConfig.Resource.Topic(sample))).entries().stream()
                            .map(DescribeConfig.Entry::name)
                            .toList());
        } catch (RequestException e) {
            if (e.code() != ErrorCode.TOPIC_DENIED) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
