package io.gokafka.broker.security.access;

import static io.gokafka.api.security.Operation.ALL;
import static io.gokafka.api.security.Operation.DESCRIBE;
import static io.gokafka.api.security.Operation.READ;
import static io.gokafka.api.security.Operation.WRITE;
import static io.gokafka.api.security.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.broker.config.LineFormat;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.audit.AuditFile;
import io.gokafka.broker.security.audit.ChangeKind;
import io.gokafka.broker.text.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorizerTest {
    private static final RequestContext ANN = new RequestContext("", "10.0.0.7:5000").with(() -> "ann");
    private static final Acl ORDERS = Acl.allow("ann", READ, TOPIC, "orders*");

    @Test
    void namesAreLiteralPrefixedOrAll() {
        assertTrue(has(READ, "orders", ORDERS));
        assertTrue(has(READ, "orders-eu", ORDERS));
        assertFalse(has(READ, "order", ORDERS));
        assertFalse(has(
                READ, "orders-eu", Acl.allow("ann", READ, TOPIC, "orders"), Acl.allow("ann", READ, TOPIC, "others*")));
        assertTrue(has(READ, "any", Acl.allow("*", ALL, TOPIC, "*")));
        assertFalse(
                has(READ, "any", Acl.allow("bob", ALL, TOPIC, "*"), Acl.allow("ann", ALL, ResourceType.GROUP, "*")));
    }

    @Test
    void denyWinsExceptOverSuperUsersAndImpliesNothing() {
        Acl deny = Acl.allow("*", READ, TOPIC, "o*").denied();
        assertFalse(has(READ, "orders", ORDERS, deny));
        assertTrue(has(DESCRIBE, "orders", ORDERS, deny));
        assertFalse(has(WRITE, "orders", ORDERS));
        assertTrue(authorizer(SecurityMode.REQUIRED, deny).has(ANN.with(() -> "admin"), Right.topic(READ, "orders")));
    }

    @Test
    void aRuleThatDeniesASuperUserByNameHoldsForItsCertificatesOnly() {
        Authorizer authorizer = authorizer(
                SecurityMode.REQUIRED,
                Acl.allow("admin", ALL, TOPIC, "orders").denied(),
                Acl.allow("*", ALL, TOPIC, "*").denied());
        assertFalse(authorizer.has(ANN.with(new ByCertificate("admin")), Right.topic(READ, "orders")));
        assertTrue(authorizer.has(ANN.with(new ByCertificate("admin")), Right.topic(READ, "others")));
        assertTrue(authorizer.has(ANN.with(() -> "admin"), Right.topic(READ, "orders")));
    }

    @Test
    void anAdminChangeIsInTheAuditFileBeforeItIsMade(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("audit.log");
        Audit audit = new Audit(Optional.of(new AuditFile(file, LineFormat.TEXT)), InstantSource.system());

        new Authorizer(SecurityMode.REQUIRED, Set.of("ann"), List::of, audit)
                .record(ANN, Right.topic(ALL, "orders"), "DeleteTopic", Stream.of(""), ChangeKind.ADMIN);

        assertTrue(Files.readString(file).contains("request=DeleteTopic"));
    }

    @Test
    void theCertificateOfADeletedUserHasNoRights() {
        List<Acl> acls = List.of(Acl.allow("*", ALL, TOPIC, "*"));
        Authorizer authorizer = new Authorizer(
                SecurityMode.REQUIRED,
                Set.of(),
                () -> acls,
                "ann"::equals,
                new Audit(Optional.empty(), InstantSource.system()));
        RequestContext deleted = ANN.with(new ByCertificate("ann"));
        assertFalse(authorizer.has(deleted, Right.topic(READ, "orders")));
        assertFalse(authorizer.writesSomeTopic(deleted));
        assertFalse(authorizer.hasAny(deleted.session()));
        assertTrue(authorizer.has(ANN.with(new ByCertificate("bob")), Right.topic(READ, "orders")));
        CheckAccess.Result result =
                authorizer.explain(new CheckAccess("ann", "10.0.0.1", Right.topic(READ, "orders"), List.of()));
        assertFalse(result.allowed());
        assertTrue(result.reason().contains("was deleted"), result.reason());
    }

    @Test
    void aGroupsGrantAndDenialHoldForItsMembersOnly() {
        Authorizer authorizer = authorizer(
                SecurityMode.REQUIRED,
                Acl.allow("*", ALL, TOPIC, "orders*").withPrincipal("Group:shop"),
                ORDERS.withPrincipal("Group:guests").denied(),
                ORDERS.withPrincipal("User:Group:old"));
        Right read = Right.topic(READ, "orders");
        assertTrue(authorizer.has(member("shop"), read));
        assertTrue(authorizer.has(member("a", "b", "c", "shop"), read));
        assertTrue(authorizer.writesSomeTopic(member("shop"))
                && authorizer.hasAny(member("shop").session()));
        assertFalse(authorizer.has(member("shop", "guests"), read));
        assertTrue(authorizer.isDenied(member("guests"), read));
        assertFalse(authorizer.hasAny(member("guests", "old").session()));
        assertFalse(authorizer.has(ANN.with(() -> "shop"), read) || authorizer.has(ANN.with(() -> "Group:shop"), read));
        assertTrue(authorizer.has(ANN.with(() -> "Group:old"), read));
    }

    @Test
    void unknownGroupsGetEachDenialAndNoGrant() {
        Authorizer authorizer = authorizer(
                SecurityMode.REQUIRED,
                ORDERS,
                Acl.allow("*", ALL, TOPIC, "*").withPrincipal("Group:shop"),
                Acl.allow("*", READ, TOPIC, "orders-eu")
                        .withPrincipal("Group:guests")
                        .denied());
        assertEquals(
                List.of("orders"),
                Stream.of("orders", "orders-eu", "other")
                        .filter(topic -> authorizer.has(member(Session.UNKNOWN_GROUPS), Right.topic(READ, topic)))
                        .toList());
    }

    @Test
    void lastingWorkCannotRestOnAGroup() {
        Acl grant = Acl.allow("*", READ, TOPIC, "*").withPrincipal("Group:shop");
        Acl denial = Acl.allow("*", READ, TOPIC, "orders-eu")
                .withPrincipal("Group:guests")
                .denied();
        Acl idle = Acl.allow("*", READ, TOPIC, "bank*")
                .withPrincipal("Group:guests")
                .denied();
        Authorizer authorizer = authorizer(SecurityMode.REQUIRED, ORDERS, grant, denial, idle);
        authorizer.refuseIfOnlyByGroup(member("shop"), Right.topic(READ, "orders"), "", "schedules");
        assertThrows(
                RequestException.class,
                () -> authorizer.refuseIfOnlyByGroup(member("shop"), Right.topic(READ, "other"), "", "schedules"));
        assertEquals(List.of(grant), authorizer.decisiveGroupAcls(member("shop"), READ));
        assertEquals(List.of(denial), authorizer.decisiveGroupAcls(member("guests"), READ));
    }

    private static RequestContext member(String... groups) {
        return ANN.with(new Member("ann", Set.of(groups)));
    }

    private record Member(String user, Set<String> groups) implements Session {}

    private record ByCertificate(String user) implements Session {
        @Override
        public boolean isByCertificate() {
            return true;
        }
    }

    @Test
    void hostsAreAddressesOrRanges() {
        assertTrue(has(READ, "orders", ORDERS.from("10.0.0.7")));
        assertTrue(has(READ, "orders", ORDERS.from("10.0.0.0/29")));
        assertFalse(has(READ, "orders", ORDERS.from("10.0.0.0/30"), ORDERS.from("10.0.0.70"), ORDERS.from("::/0")));
        assertTrue(Hosts.covers("fe80::1", Hosts.of("[fe80:0:0:0:0:0:0:1%eth0]:5000")));
        assertEquals(
                List.of(),
                Stream.of("example.org", "10.0.0.0/33", "10.0.0.0/-1", "")
                        .filter(Hosts::isValid)
                        .toList());
    }

    @Test
    void producerIdNeedsATopicThatIsNotDenied() {
        Acl write = Acl.allow("ann", WRITE, TOPIC, "orders*");
        assertTrue(authorizer(
                        SecurityMode.REQUIRED,
                        write,
                        Acl.allow("ann", WRITE, TOPIC, "orders").denied())
                .writesSomeTopic(ANN));
        assertFalse(authorizer(
                        SecurityMode.REQUIRED,
                        write,
                        Acl.allow("ann", ALL, TOPIC, "o*").denied())
                .writesSomeTopic(ANN));
        assertFalse(authorizer(SecurityMode.REQUIRED, ORDERS).writesSomeTopic(ANN));
    }

    private static boolean has(Operation operation, String topic, Acl... rules) {
        return authorizer(SecurityMode.REQUIRED, rules).has(ANN, Right.topic(operation, topic));
    }

    static Authorizer authorizer(SecurityMode mode, Acl... rules) {
        List<Acl> acls = List.of(rules);
        return new Authorizer(mode, Set.of("admin"), () -> acls, new Audit(Optional.empty(), InstantSource.system()));
    }
}
