package io.gokafka.distribution.backups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.fixture.Bank;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.SecureCluster;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.objects.SeaweedFs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A secured cluster is backed up in S3, and restored into another secured cluster. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class SecuredBackupIT {
    private static final String STORE = "s3://" + SeaweedFs.BUCKET + "/prod";

    private static SecureCluster start(SeaweedFs server, String name, String value) throws Exception {
        Map<String, String> settings = new HashMap<>(server.settings());
        settings.put(name, value);
        Map<String, String> variables = new HashMap<>(BrokerNode.ENVIRONMENT);
        settings.forEach((key, text) ->
                variables.put("GOKAFKA_" + key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), text));
        return new SecureCluster((BrokerNode node) -> node.useEnvironment(variables));
    }

    @Test
    void usersAndAclsComeBackAndOnlyAnAdministratorReadsOnlyAllowedStores(@TempDir Path folder) throws Exception {
        try (SeaweedFs server = new SeaweedFs(folder)) {
            String user;
            try (SecureCluster old = start(server, "object-store", STORE)) {
                user = old.user("own");
                for (String topic : List.of("own", "hidden")) {
                    old.brokers.run("topics", "create", topic);
                    old.brokers.run("produce", topic, "one");
                }
                old.brokers.run(
                        "schemas",
                        "register",
                        "own-value",
                        Files.writeString(folder.resolve("own.avsc"), "\"string\"")
                                .toString());
                try (var admin = old.brokers.connect()) {
                    admin.access().addRules(List.of(Acl.allow(user, Operation.DESCRIBE, ResourceType.CLUSTER, "*")));
                }
                old.brokers.run("groups", "reset", "own-readers", "--topic", "hidden", "--to", "end", "--create");
                old.brokers.run("groups", "reset", "others", "--topic", "own", "--to", "end", "--create");
                old.brokers.run("backups", "create");
                try (var client = old.brokers.connectAs(user, SecureCluster.PASSWORD)) {
                    DescribeBackupContent.Result content = client.backups().content("latest", "");
                    assertEquals(
                            List.of("own"),
                            content.topics().stream()
                                    .map(DescribeBackupContent.Topic::name)
                                    .toList());
                    assertEquals(
                            List.of(new DescribeBackupContent.Group("own-readers", false, List.of(), Map.of())),
                            content.groups());
                }
                assertFalse((old.logs()
                                + old.brokers.run(
                                        "brokers",
                                        "settings",
                                        old.brokers.node(0).id()))
                        .contains(SeaweedFs.SECRET));
            }
            try (SecureCluster fresh = start(server, "restore-stores", STORE)) {
                Image.Result other =
                        fresh.brokers.attempt("backups", "restore", "latest", "--from", STORE + "/../other");
                assertTrue(other.err().contains("restore-stores"), other.toString());
                try (var client = fresh.brokers.connectAs(fresh.user("own"), SecureCluster.PASSWORD)) {
                    RestoreBackup request = new RestoreBackup(
                            UUID.randomUUID(), "latest", STORE, List.of("hidden"), "own", 0, false, false);
                    assertEquals(
                            ErrorCode.CLUSTER_DENIED,
                            assertThrows(
                                            RequestException.class,
                                            () -> client.backups().restore(request))
                                    .code());
                }

                fresh.brokers.run("backups", "restore", "latest", "--from", STORE);

                assertTrue(fresh.brokers.run("schemas", "list").contains("own-value"));
                assertEquals(1, Bank.readCommitted(fresh.as(user), "own").size());
                try (var admin = fresh.as(user).admin()) {
                    assertEquals(Set.of("own"), Kafka.get(admin.listTopics().names()));
                }
            }
        }
    }
}
