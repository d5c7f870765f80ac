package io.gokafka.broker.feature.backups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.broker.metadata.SecurityImage;
import io.gokafka.broker.security.login.Users;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore never gives back access that was taken away. */
@Tag("ci")
final class RestoredAccessTest {
    private static final Acl GRANT = Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "payroll");

    @TempDir
    private Path folder;

    @Test
    void removalsSinceTheBackupStay() throws IOException {
        try (WholeBrokers cluster = start("own")) {
            setPassword(cluster, "ann", "secret");
            cluster.call(new AlterAcls(List.of(GRANT), List.of()));
            backUp(cluster);
            cluster.call(new AlterAcls(List.of(), List.of(AclFilter.of(GRANT))));
            // Kafka's admin client removes a password without leaving a tombstone.
            cluster.call(new AlterUser("ann", List.of(), List.of(ScramMechanism.SHA_512), Optional.empty()));

            List<String> notes = restore(cluster);

            assertEquals(List.of(), security(cluster).acls());
            assertEquals(List.of(), users(cluster).credentials("ann"));
            assertTrue(notes.toString().contains("gokafka acls allow User:ann --topic payroll"), notes::toString);
        }
    }

    @Test
    void newClusterTakesPasswordsAndDeletionsFromTheBackup() throws IOException {
        Map<String, Long> deletions;
        try (WholeBrokers old = start("old")) {
            setPassword(old, "admin", "current");
            setPassword(old, "ops", "current");
            setPassword(old, "ann", "first");
            old.call(new AlterUser("ann", List.of(), List.of(ScramMechanism.values()), Optional.of(true)));
            setPassword(old, "ann", "second");
            deletions = security(old).deletions();
            assertTrue(deletions.containsKey("ann"));
            backUp(old);
        }
        try (WholeBrokers fresh = start("fresh")) {
            setPassword(fresh, "ops", "newest");

            restore(fresh);

            assertTrue(users(fresh).credentials("admin").getFirst().matches("current"));
            assertTrue(users(fresh).credentials("ops").getFirst().matches("newest"));
            assertEquals(deletions, security(fresh).deletions());
        }
    }

    private WholeBrokers start(String name) throws IOException {
        String retired = credentials("retired").getFirst().encoded();
        Path users = Files.write(folder.resolve("users"), List.of("admin " + retired, "ops " + retired));
        return new WholeBrokers(folder.resolve(name))
                .startCluster(
                        1,
                        "security=allowed",
                        "initial-users-file=" + users,
                        name.equals("fresh") ? "restore-stores=" + store() : "object-store=" + store());
    }

    private String store() throws IOException {
        return Files.createDirectories(folder.resolve("store")).toUri().toString();
    }

    private static List<ScramCredential> credentials(String password) {
        return ScramCredential.allOf(password, new SecureRandom());
    }

    private static void setPassword(WholeBrokers cluster, String user, String password) {
        cluster.call(new AlterUser(user, credentials(password), List.of(), Optional.empty()));
    }

    private static SecurityImage security(WholeBrokers cluster) {
        return cluster.context().kernel().metadata().image().security();
    }

    private static Users users(WholeBrokers cluster) {
        return cluster.context().kernel().security().users();
    }

    private static void backUp(WholeBrokers cluster) {
        cluster.call(new CreateTopic("payroll", 1, 1, Map.of(), false));
        long ticket = cluster.call(new CreateBackup(false)).ticket();
        Await.until("the backup ends", () -> cluster.call(new DescribeBackups()).answeredTicket() >= ticket);
    }

    /** Returns the notes. */
    private List<String> restore(WholeBrokers cluster) throws IOException {
        cluster.call(new RestoreBackup(
                UUID.randomUUID(), "latest", store(), List.of(), "", 0, false, false, List.of(), false, true));
        return Await.value(
                        "the restore is done",
                        () -> cluster.call(new DescribeBackups())
                                .restore()
                                .filter(restore -> restore.stage() == DescribeBackups.Stage.DONE))
                .notes();
    }
}
