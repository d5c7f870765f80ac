package io.gokafka.transport.kafka.group;

import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.PassingErrors;
import io.gokafka.transport.kafka.api.World;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PassingGroupErrorsTest {

    /** A broker that is starting may not have heard of any topic. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "OFFSET_COMMIT",
                "TXN_OFFSET_COMMIT",
                "OFFSET_FETCH",
                "SHARE_GROUP_HEARTBEAT",
                "SHARE_GROUP_DESCRIBE",
                "ALTER_SHARE_GROUP_OFFSETS",
                "DELETE_SHARE_GROUP_OFFSETS"
            })
    void clientsTryAgainAfterAPassingFailure(ApiKeys key) {
        PassingErrors.assertRetried(
                key,
                broker -> GroupApis.all(broker, broker.isOpen() ? World.TOPICS : TopicDirectory.EMPTY),
                version -> GroupSamples.request(key, version));
    }
}
