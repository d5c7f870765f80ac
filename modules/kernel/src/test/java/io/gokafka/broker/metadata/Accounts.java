package io.gokafka.broker.metadata;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.metadata.decision.SecurityDecisions;
import io.gokafka.broker.state.FeatureLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Metadata in which tests change the user {@code ann}. Each record passes the codec. */
public final class Accounts {
    private final ClusterState state;
    private final List<ScramCredential> initial;
    private long millis = 1_000_000;
    private int salts;

    /** Of a cluster with this level. */
    public Accounts(FeatureLevel level) {
        this(level, List.of());
    }

    /** Of a cluster whose initial users file has these credentials for the user. */
    public Accounts(FeatureLevel level, List<ScramCredential> initial) {
        this.initial = initial;
        state = Records.state(new ClusterRecord.LevelRaised(level));
    }

    /** What the brokers know now. */
    public ClusterImage image() {
        return state.view();
    }

    /** The user's password. */
    public Password password() {
        return image().security().password("ann", initial);
    }

    /** The leader's clock. */
    public Instant now() {
        return Instant.ofEpochMilli(millis);
    }

    /** Raises the feature level. */
    public void raise(FeatureLevel level) {
        Records.replay(state, List.of(ClusterRecordCodec.encode(new ClusterRecord.LevelRaised(level))));
    }

    /** Moves the leader's clock. */
    public void pass(Duration time) {
        millis += time.toMillis();
    }

    /** One call of Kafka's admin client. */
    public void set(String password, ScramMechanism... mechanisms) {
        alter(new AlterUser(
                "ann",
                Stream.of(mechanisms).map(each -> credential(password, each)).toList(),
                List.of(),
                Optional.empty()));
    }

    /** One call of Kafka's admin client. */
    public void delete(ScramMechanism mechanism) {
        alter(new AlterUser("ann", List.of(), List.of(mechanism), Optional.empty()));
    }

    /** Adds an ACL. */
    public void add(Acl acl) {
        Records.replay(state, SecurityDecisions.alter(state, new AlterAcls(List.of(acl), List.of())));
    }

    /** As {@code gokafka users delete}. */
    public void deleteUser() {
        alter(new AlterUser("ann", List.of(), List.of(ScramMechanism.values()), Optional.of(true)));
    }

    /** As {@code gokafka users password}. */
    public void changePassword(String password) {
        List<ScramCredential> set = new ArrayList<>();
        password().credentials().forEach(each -> set.add(credential(password, each.mechanism(), each.salt())));
        Stream.of(ScramMechanism.values()).forEach(each -> set.add(credential(password, each)));
        alter(new AlterUser("ann", set, List.of(), Optional.of(true)));
    }

    private void alter(AlterUser request) {
        Records.replay(state, SecurityDecisions.alter(state, request, initial, millis));
    }

    private ScramCredential credential(String password, ScramMechanism mechanism) {
        return credential(password, mechanism, new byte[] {(byte) ++salts});
    }

    private static ScramCredential credential(String password, ScramMechanism mechanism, byte[] salt) {
        return ScramCredential.ofSalted(mechanism, 4096, salt, mechanism.salted(password, salt, 4096));
    }
}
