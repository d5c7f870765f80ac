package io.gokafka.broker.metadata.decision;

import static io.gokafka.api.security.ScramMechanism.SHA_256;
import static io.gokafka.api.security.ScramMechanism.SHA_512;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.metadata.Accounts;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.PasswordChange;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.metadata.SecurityState;
import io.gokafka.broker.security.login.Users;
import io.gokafka.broker.state.FeatureLevel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecurityDecisionsTest {
    private static final QuotaEntity ANN = new QuotaEntity(Optional.of("ann"), Optional.empty());
    private static final QuotaEntity ADDRESS = QuotaEntity.ofIp("10.0.0.1");

    private final Accounts accounts = new Accounts(FeatureLevel.NEWEST);

    @Test
    void replacingOneCredentialTakesTheOldPasswordFromTheOther() {
        accounts.set("old", SHA_256, SHA_512);
        accounts.set("new", SHA_512);
        assertEquals(List.of(SHA_512), mechanisms(accounts));
        assertTrue(accounts.password().change().isPresent());
    }

    @Test
    void aUserWithoutAPasswordIsDeletedIfAnAclNamesThatUser() {
        Users users = new Users(Map.of(), accounts::image);
        accounts.add(Acl.allow("anne", Operation.READ, ResourceType.TOPIC, "orders"));
        assertEquals(
                ErrorCode.UNKNOWN_USER,
                assertThrows(RequestException.class, accounts::deleteUser).code());
        accounts.add(Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "orders"));
        assertThrows(RequestException.class, () -> accounts.delete(SHA_512));
        assertThrows(RequestException.class, () -> accounts.changePassword("new"));
        accounts.deleteUser();
        assertTrue(users.isDeleted("ann"));
        assertThrows(RequestException.class, accounts::deleteUser);
    }

    @Test
    void twoCallsSetBothMechanismsInEitherOrderAndAgain() {
        accounts.set("first", SHA_512);
        accounts.pass(Duration.ofDays(1));
        for (List<ScramMechanism> order :
                List.of(List.of(SHA_256, SHA_512), List.of(SHA_512, SHA_256), List.of(SHA_256, SHA_512))) {
            String password =
                    "next" + accounts.password().credentials().getFirst().salt()[0];
            order.forEach(each -> accounts.set(password, each));
            assertEquals(List.of(SHA_256, SHA_512), mechanisms(accounts));
            assertTrue(accounts.password().credentials().stream().allMatch(each -> each.matches(password)));
        }
        accounts.set("last", SHA_256);
        assertEquals(List.of(SHA_256), mechanisms(accounts));
    }

    @Test
    void ofAPasswordThatOneCallHasSetOnlyTheWeakerMechanismGoesAlone() {
        accounts.set("old", SHA_256, SHA_512);
        long generation = accounts.password().generation();
        accounts.delete(SHA_256);
        assertEquals(List.of(SHA_512), mechanisms(accounts));
        assertEquals(generation, accounts.password().generation(), "the other sessions go on");

        accounts.set("old", SHA_256, SHA_512);
        accounts.delete(SHA_512);
        assertEquals(List.of(), mechanisms(accounts));
    }

    @Test
    void aDeletedUserIsRememberedButADeletedCredentialIsNot() {
        Users users = new Users(Map.of(), accounts::image);
        accounts.set("old", SHA_512);
        accounts.delete(SHA_512);
        assertFalse(users.isDeleted("ann"));
        accounts.set("old", SHA_512);
        accounts.deleteUser();
        assertTrue(users.isDeleted("ann"));
        assertEquals(List.of(), users.names());
        assertTrue(new Users(Map.of("ann", ScramCredential.allOf("first", new SecureRandom())), accounts::image)
                .isDeleted("ann"));
        accounts.set("new", SHA_512);
        assertFalse(users.isDeleted("ann"));
    }

    @Test
    void anInitialUserCanBeDeletedAfterItsPasswordWasRemoved() {
        List<ScramCredential> initial = ScramCredential.allOf("first", new SecureRandom());
        Accounts cluster = new Accounts(FeatureLevel.REMOVALS, initial);
        cluster.set("second", SHA_512);
        cluster.delete(SHA_512);
        assertFalse(cluster.image().security().isDeleted("ann", initial));

        cluster.deleteUser();

        assertTrue(cluster.image().security().isDeleted("ann", initial));
        assertThrows(RequestException.class, cluster::deleteUser);
    }

    @Test
    void theTimeOfADeletionOutlivesTheUsersRecreation() {
        Accounts upgraded = new Accounts(FeatureLevel.BASE);
        upgraded.set("first", SHA_512);
        upgraded.deleteUser();
        assertEquals(Map.of(), upgraded.image().security().deletions(), "older brokers could not read the record");
        assertFalse(
                upgraded.image().security().isDeleted("ann", ScramCredential.allOf("initial", new SecureRandom())),
                "an initial user that an earlier version deleted keeps its certificate");

        upgraded.raise(FeatureLevel.REMOVALS);
        upgraded.set("second", SHA_512);
        Map<String, Long> recreation = Map.of("ann", upgraded.now().toEpochMilli());
        upgraded.pass(Duration.ofDays(1));
        upgraded.changePassword("third");
        upgraded.delete(SHA_512);
        upgraded.set("fourth", SHA_512);
        assertEquals(recreation, upgraded.image().security().deletions());

        upgraded.deleteUser();
        assertEquals(
                Map.of("ann", upgraded.now().toEpochMilli()),
                upgraded.image().security().deletions());
    }

    @Test
    void aSnapshotKeepsTheLatestDeletion() {
        ClusterRecord.UserDeleted latest = new ClusterRecord.UserDeleted("ann", 7);
        SecurityState state = new SecurityState();
        state.apply(latest);
        state.apply(new ClusterRecord.UserDeleted("ann", 5));
        assertEquals(List.of(latest), state.records());
    }

    @Test
    void theWeakerMechanismGoesAloneWhenItWasSetAlone() {
        accounts.set("same", SHA_512);
        accounts.set("same", SHA_256);
        accounts.delete(SHA_256);
        assertEquals(List.of(SHA_512), mechanisms(accounts));
        accounts.set("same", SHA_256);
        accounts.delete(SHA_512);
        assertEquals(List.of(), mechanisms(accounts));
    }

    @Test
    void aSnapshotKeepsHowAPasswordWasSet() {
        ClusterRecord.UserChanged changed = new ClusterRecord.UserChanged(
                "ann",
                List.of(ScramCredential.ofSalted(SHA_512, 4096, new byte[1], new byte[1])),
                false,
                Optional.of(new PasswordChange(7, 5, Optional.of(SHA_512), true)));
        SecurityState state = new SecurityState();
        state.apply(changed);
        assertEquals(List.of(changed), state.records());
    }

    @Test
    void quotasOfTheSecondRecordVersionAreReplayed() {
        for (AlterQuotas request : List.of(
                set(ANN, QuotaType.CONTROLLER_MUTATION_RATE), set(ADDRESS, QuotaType.CONNECTION_CREATION_RATE))) {
            ClusterState state = state(FeatureLevel.BASE);
            var decision = SecurityDecisions.alter(state, request);
            Records.replay(state, decision);
            assertEquals(
                    Map.of(request.entity(), request.set()),
                    state.view().security().quotas());
        }
    }

    @Test
    void addressesAndClientsHaveTheirOwnKindsOfQuotas() {
        QuotaEntity both = new QuotaEntity(ANN.user(), Optional.empty(), ADDRESS.ip());
        for (AlterQuotas request : List.of(
                set(ANN, QuotaType.CONNECTION_CREATION_RATE),
                set(ADDRESS, QuotaType.PRODUCER_BYTE_RATE),
                set(both, QuotaType.CONNECTION_CREATION_RATE))) {
            assertEquals(ErrorCode.INVALID_REQUEST, refusal(FeatureLevel.NEWEST, request));
        }
    }

    private static ErrorCode refusal(FeatureLevel level, AlterQuotas request) {
        return assertThrows(RequestException.class, () -> SecurityDecisions.alter(state(level), request))
                .code();
    }

    private static ClusterState state(FeatureLevel level) {
        return Records.state(new ClusterRecord.LevelRaised(level));
    }

    private static AlterQuotas set(QuotaEntity entity, QuotaType type) {
        return new AlterQuotas(entity, Map.of(type, 5.0), List.of(), false);
    }

    private static List<ScramMechanism> mechanisms(Accounts accounts) {
        return accounts.password().credentials().stream()
                .map(ScramCredential::mechanism)
                .toList();
    }
}
