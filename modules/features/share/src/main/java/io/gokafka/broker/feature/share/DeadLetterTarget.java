package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.feature.contract.DeadLetterOwner;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.TopicConfig;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a queue's dead letters go, and in what form, according to a single metadata image.
 *
 * @param wantsCopies whether the group's settings ask for copies
 * @param mayCopy whether every {@link DeadLetterOwner} may read the records
 */
record DeadLetterTarget(ClusterImage.Topic topic, TopicConfig config, boolean wantsCopies, boolean mayCopy) {
    private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Empty if the group has no dead-letter topic.
     *
     * @throws RequestException if the topic must not receive the dead letters, which then wait
     */
    static Optional<DeadLetterTarget> of(ShareServices services, String group, String source) {
        ClusterImage image = services.image();
        ShareGroupConfig settings = services.settings().configOf(image, group);
        Map<String, String> stored = image.groupConfigs().getOrDefault(group, Map.of());
        Optional<DeadLetterOwner> owner = DeadLetterOwner.of(ShareGroupSetting.DEAD_LETTER_TOPIC, stored);
        boolean mayCopy = Stream.of(ShareGroupSetting.DEAD_LETTER_TOPIC, ShareGroupSetting.DEAD_LETTER_COPY)
                .allMatch(setting ->
                        has(services, DeadLetterOwner.of(setting, stored), Right.topic(Operation.READ, source)));
        return settings.deadLetterTopic().map(name -> {
            services.settings().deadLetterProblem(image, name).ifPresent(problem -> {
                throw new RequestException(ErrorCode.INVALID_CONFIG, problem);
            });
            for (Right right : List.of(Right.topic(Operation.WRITE, name), Right.topic(Operation.DESCRIBE, source))) {
                if (!has(services, owner, right)) {
                    throw new RequestException(
                            ErrorCode.TOPIC_DENIED,
                            "user '" + Printable.text(owner.orElseThrow().user())
                                    + "' set the dead-letter topic but is missing the permission " + right
                                    + "; grant it, or set " + DeadLetter.TOPIC_SETTING
                                    + " again as another user");
                }
            }
            ClusterImage.Topic topic = image.topic(name).orElseThrow();
            return new DeadLetterTarget(
                    topic,
                    DynamicSettings.USUAL_TOPIC.with(
                            image.configsOf(topic, services.kernel().self())),
                    settings.deadLetterCopiesRecord(),
                    mayCopy);
        });
    }

    private static boolean has(ShareServices services, Optional<DeadLetterOwner> owner, Right right) {
        Authorizer authorizer = services.kernel().security().authorizer();
        return owner.isEmpty()
                || authorizer.mode() == SecurityMode.OFF
                || authorizer.has(owner.get().context(), right);
    }

    /** Adapts a dead letter so that the topic accepts and retains it. May query the schema registry. */
    Record fit(Record letter, AppendCheck schemas) {
        if (config.cleanup().compacts()) {
            // Compaction deletes dead letters that share a key or have no value.
            DeadLetter about = DeadLetter.of(letter).orElseThrow();
            String key =
                    about.group() + " " + about.origin() + " " + about.topicId().orElseThrow();
            return DeadLetter.moved(letter, "compacted", key.getBytes(StandardCharsets.UTF_8), new byte[0]);
        }
        return !config.checked().isEmpty() && !hasSchemaIds(letter, schemas)
                ? DeadLetter.moved(letter, "no schema id", null, null)
                : letter;
    }

    private boolean hasSchemaIds(Record letter, AppendCheck schemas) {
        try {
            schemas.check(
                    new TopicPartition(topic.name(), 0),
                    config,
                    RecordBatchBuilder.single(letter.timestamp(), letter.key(), letter.value(), List.of()),
                    REGISTRY_TIMEOUT);
            return true;
        } catch (RequestException e) {
            if (e.code() != ErrorCode.INVALID_RECORD) {
                throw e;
            }
            return false;
        }
    }
}
