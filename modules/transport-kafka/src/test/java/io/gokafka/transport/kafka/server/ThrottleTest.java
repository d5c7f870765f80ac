package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Session;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private record Limited(OptionalDouble bytes) implements Quotas {
        @Override
        public int use(RequestContext client, QuotaType type, long amount) {
            return 0;
        }

        @Override
        public OptionalDouble rate(RequestContext client, QuotaType type) {
            return type == QuotaType.PRODUCER_BYTE_RATE && client.clientId().equals("app")
                    ? bytes
                    : OptionalDouble.empty();
        }
    }

    @Test
    void onlyAClientWithALowProduceQuotaNeedsASmallBuffer() {
        assertTrue(greeted(OptionalDouble.of(100_000)).needsSmallBuffer(Session.ANONYMOUS));
        assertFalse(greeted(OptionalDouble.of(10_000_000)).needsSmallBuffer(Session.ANONYMOUS));
        assertFalse(greeted(OptionalDouble.empty()).needsSmallBuffer(Session.ANONYMOUS));
    }

    @Test
    void aBufferThatMayHaveGrownIsNotMadeSmaller() {
        Throttle throttle = greeted(OptionalDouble.of(100_000));
        count(throttle, ApiKeys.PRODUCE);
        assertFalse(throttle.needsSmallBuffer(Session.ANONYMOUS));
    }

    @Test
    void aShareFetchOverItsQuotaKeepsItsRecordsAndPausesTheClient() {
        Quotas millisecondPerByte = (_, type, amount) -> type == QuotaType.CONSUMER_BYTE_RATE ? (int) amount : 0;
        var partition = new ShareFetchResponseData.PartitionData()
                .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(700)));
        ShareFetchResponseData answer = new ShareFetchResponseData();
        answer.responses()
                .add(new ShareFetchResponseData.ShareFetchableTopicResponse().setPartitions(List.of(partition)));
        Throttle throttle = new Throttle(millisecondPerByte, () -> 0);
        throttle.count(ApiKeys.SHARE_FETCH, (short) 2, 100, RequestContext.LOCAL)
                .accept(answer);
        assertEquals(700, answer.throttleTimeMs());
        assertEquals(700, partition.records().sizeInBytes());
        assertTrue(throttle.lasts(Duration.ofMillis(700)));
    }

    private static Throttle greeted(OptionalDouble quota) {
        Throttle throttle = new Throttle(new Limited(quota), () -> 0);
        count(throttle, ApiKeys.API_VERSIONS);
        return throttle;
    }

    private static void count(Throttle throttle, ApiKeys key) {
        var _ = throttle.count(
                key, (short) 3, 100, new RequestContext("app", "remote", BrokerProof.NONE, Session.ANONYMOUS));
    }
}
