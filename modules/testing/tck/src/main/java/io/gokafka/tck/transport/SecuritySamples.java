package io.gokafka.tck.transport;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeRevocations;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.tck.transport.Samples.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Samples of users, ACLs and quotas. */
final class SecuritySamples {
    private static final Acl READ = Acl.allow("größe-€", Operation.READ, ResourceType.TOPIC, "orders*");
    private static final Acl DENY = Acl.allow("*", Operation.ALL, ResourceType.TRANSACTIONAL_ID, "*")
            .from("::1")
            .denied();
    private static final QuotaEntity USER = new QuotaEntity(Optional.of("billing"), Optional.empty());
    private static final QuotaEntity EACH = new QuotaEntity(Optional.empty(), Optional.of(QuotaEntity.DEFAULT));

    private SecuritySamples() {}

    static List<Sample> all() {
        ScramCredential credential =
                ScramCredential.ofSalted(ScramMechanism.SHA_512, 8192, new byte[] {1, 2}, new byte[] {3});
        return List.of(
                new Sample(
                        new AlterAcls(List.of(READ, DENY), List.of(AclFilter.ALL, AclFilter.of(DENY))),
                        new AlterAcls.Result(List.of(DENY))),
                new Sample(
                        new DescribeRevocations(), new DescribeRevocations.Result(List.of(READ), List.of("billing"))),
                new Sample(new DescribeAcls(AclFilter.of(READ)), new DescribeAcls.Result(List.of(READ, DENY))),
                new Sample(
                        new CheckAccess("billing", "10.0.0.1", Right.group(Operation.DELETE, "g"), List.of()),
                        new CheckAccess.Result(true, "by a rule")),
                new Sample(
                        new AlterUser(
                                "größe-€", List.of(credential), List.of(ScramMechanism.SHA_256), Optional.of(false)),
                        new AlterUser.Result()),
                new Sample(new AlterUser("billing", List.of(), List.of(), Optional.empty()), new AlterUser.Result()),
                new Sample(
                        new DescribeUsers(),
                        new DescribeUsers.Result(List.of(new DescribeUsers.User(
                                "admin", Map.of(ScramMechanism.SHA_256, 4096), true, Map.of())))),
                new Sample(
                        new AlterQuotas(
                                USER,
                                Map.of(QuotaType.REQUEST_PERCENTAGE, 0.5),
                                List.of(QuotaType.PRODUCER_BYTE_RATE),
                                true),
                        new AlterQuotas.Result()),
                new Sample(
                        new DescribeQuotas(),
                        new DescribeQuotas.Result(Map.of(EACH, Map.of(QuotaType.CONSUMER_BYTE_RATE, 1e10)))));
    }
}
