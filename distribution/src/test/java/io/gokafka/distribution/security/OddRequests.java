package io.gokafka.distribution.security;

import io.gokafka.api.request.Metadata;
import io.gokafka.common.port.PortLimits;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** The largest and oddest requests: some just within the limits, and some far beyond them. They are made once. Immutable. */
final class OddRequests {
    private static final List<String> MILLION = Collections.nCopies(1_000_000, "a");
    private static final List<String> COLLIDING = IntStream.range(0, PortLimits.PARTS_WITHOUT_PERMISSIONS)
            .mapToObj(OddRequests::withOneHashCode)
            .toList();

    private final byte[] small = frame(metadata(List.of("hidden")), 1);
    private final List<byte[]> kafka = List.of(
            frame(metadata(MILLION), 1),
            frame(metadata(COLLIDING), 1),
            frame(new DescribeGroupsRequestData().setGroups(MILLION), 5),
            frame(new DescribeGroupsRequestData().setGroups(COLLIDING), 5),
            frame(new FindCoordinatorRequestData().setCoordinatorKeys(COLLIDING), 4),
            frame(new ListTransactionsRequestData().setTransactionalIdPattern("((a{1000}){1000}){1000}"), 2),
            frame(metadata(Collections.nCopies(100, "t".repeat(32_000))), 1),
            frame(metadata(Collections.nCopies(1000, "t".repeat(32_000))), 1));
    private final List<Metadata> grpc = List.of(
            new Metadata(List.of("hidden"), false, false),
            new Metadata(MILLION, false, true),
            new Metadata(COLLIDING, false, true),
            new Metadata(List.of("t".repeat(3 << 20)), false, false),
            new Metadata(List.of("t".repeat(20 << 20)), false, false));
    private final List<String> http = List.of(
            "/api/v1/topics?" + "a&".repeat(7500),
            "/api/v1/topics/hidden/records?search=%28%28a%7B1000%7D%29%7B1000%7D%29%7B1000%7D",
            "/" + "%2e%2e/".repeat(2000),
            "/metrics");

    /** "Aa" and "BB" have the same hash code. */
    private static String withOneHashCode(int number) {
        return Integer.toBinaryString(number | 1 << 14).replace("0", "Aa").replace("1", "BB");
    }

    private static MetadataRequestData metadata(List<String> topics) {
        return new MetadataRequestData()
                .setTopics(topics.stream()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList());
    }

    /** Header and body, without the size. */
    private static byte[] frame(ApiMessage body, int number) {
        short version = (short) number;
        short headerVersion = ApiKeys.forId(body.apiKey()).requestHeaderVersion(version);
        RequestHeaderData header =
                new RequestHeaderData().setRequestApiKey(body.apiKey()).setRequestApiVersion(version);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        byte[] bytes = new byte[header.size(cache, headerVersion) + body.size(cache, version)];
        ByteBufferAccessor out = new ByteBufferAccessor(ByteBuffer.wrap(bytes));
        header.write(out, cache, headerVersion);
        body.write(out, cache, version);
        return bytes;
    }

    byte[] smallKafka() {
        return small;
    }

    byte[] kafka(int number) {
        return kafka.get(number % kafka.size());
    }

    /** Number 0 is a small request. */
    Metadata grpc(int number) {
        return grpc.get(number % grpc.size());
    }

    String http(int number) {
        return http.get(number % http.size());
    }
}
