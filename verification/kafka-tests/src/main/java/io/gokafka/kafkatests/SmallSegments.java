package io.gokafka.kafkatests;

import java.lang.classfile.ClassTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Gives each record of a tiered topic a segment of its own. Kafka's tests do that by {@code internal.segment.bytes=100}, a setting only for tests.
 * Here such a topic gets the smallest regular segments, and records that fill more than half of a segment.
 */
public final class SmallSegments {
    private static final ClassDesc SELF = ClassDesc.of(SmallSegments.class.getName());
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final Set<String> TOPICS = ConcurrentHashMap.newKeySet();

    private SmallSegments() {}

    static Optional<ClassTransform> changeOf(String name) {
        return switch (name) {
            case "org/apache/kafka/clients/admin/NewTopic" ->
                Optional.of(Wording.beforeReturn(
                        "convertToCreatableTopic",
                        code -> code.dup()
                                .invokestatic(
                                        SELF, "translate", MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;)V"))));
            case "org/apache/kafka/common/serialization/StringSerializer" ->
                Optional.of(Wording.beforeReturn(
                        "serialize",
                        code -> code.aload(1)
                                .invokestatic(SELF, "pad", MethodTypeDesc.ofDescriptor("([BLjava/lang/String;)[B"))));
            default -> Optional.empty();
        };
    }

    /** Called with each topic that an admin client creates. */
    public static void translate(Object created) {
        CreatableTopic topic = (CreatableTopic) created;
        CreatableTopicConfig internal = topic.configs().find("internal.segment.bytes");
        if (internal != null && topic.configs().find("remote.storage.enable") != null) {
            topic.configs().remove(internal);
            topic.configs()
                    .add(new CreatableTopicConfig().setName("segment.bytes").setValue(Integer.toString(SEGMENT_BYTES)));
            TOPICS.add(topic.name());
        }
    }

    /** Called with each text that a producer sends. */
    public static byte @Nullable [] pad(byte @Nullable [] text, @Nullable String topic) {
        return text != null && topic != null && TOPICS.contains(topic) ? Arrays.copyOf(text, SEGMENT_BYTES / 2) : text;
    }
}
