package io.gokafka.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.transport.grpc.proto.DescribeAclsRequest;
import io.gokafka.transport.grpc.proto.SecurityGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EarlierClientsTest {
    private static final String EARLIER = "grpc-java-netty/1.85.1";

    @Test
    void aclsOfSubjectsAreHiddenOnlyFromEarlierClientsAndOnlyOnRequest() {
        assertEquals(1, listed(true, EARLIER));
        assertEquals(2, listed(true, "another"));
        assertEquals(2, listed(false, EARLIER));
    }

    private static int listed(boolean hides, String userAgent) {
        try (GrpcWorld world = new GrpcWorld(Map.of("grpc-hide-subject-acls", Boolean.toString(hides)))) {
            world.broker.answers(new DescribeAcls.Result(Stream.of(ResourceType.TOPIC, ResourceType.SUBJECT)
                    .map(type -> new Acl("User:a", "*", true, Operation.READ, type, "orders", false))
                    .toList()));
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            "127.0.0.1", world.address().port())
                    .usePlaintext()
                    .userAgent(userAgent)
                    .build();
            try {
                return SecurityGrpc.newBlockingStub(channel)
                        .describeAcls(DescribeAclsRequest.getDefaultInstance())
                        .getAclsCount();
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
