package io.gokafka.transport.grpc.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.transport.grpc.proto.EntityQuotas;
import io.gokafka.transport.grpc.proto.SecurityGrpc;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecurityMappingsTest {
    @Test
    void quotasAreSplitBetweenTheTwoListsByType() {
        DescribeQuotas.Result all = new DescribeQuotas.Result(Map.of(
                new QuotaEntity(Optional.of("ann"), Optional.empty()),
                Map.of(QuotaType.PRODUCER_BYTE_RATE, 1.0, QuotaType.CONTROLLER_MUTATION_RATE, 2.0),
                QuotaEntity.ofIp("10.0.0.1"),
                Map.of(QuotaType.CONNECTION_CREATION_RATE, 3.0)));
        var mapping = new DerivedMapping<>(DescribeQuotas.class, SecurityGrpc.getDescribeQuotasMethod());
        var message = mapping.writeResponse(all);
        assertEquals(all, mapping.readResponse(message));
        assertEquals(
                List.of(Map.of("producer_byte_rate", 1.0)),
                message.getQuotasList().stream().map(EntityQuotas::getLimitsMap).toList());
    }

    @Test
    void saltsArriveSoThatAClientCanShowAnUnchangedPassword() {
        ScramCredential stored =
                ScramCredential.allOf("pencil", new SecureRandom()).getFirst();
        DescribeUsers.User sent = new DescribeUsers.User(
                "ann",
                Map.of(stored.mechanism(), stored.iterations()),
                false,
                Map.of(stored.mechanism(), Base64.getEncoder().encodeToString(stored.salt())));
        var mapping = new DerivedMapping<>(DescribeUsers.class, SecurityGrpc.getDescribeUsersMethod());
        DescribeUsers.User read = mapping.readResponse(mapping.writeResponse(new DescribeUsers.Result(List.of(sent))))
                .users()
                .getFirst();
        assertEquals(List.of(stored), read.credentialsOf("pencil"));
        assertNotEquals(List.of(stored), read.credentialsOf("pen"));
    }
}
