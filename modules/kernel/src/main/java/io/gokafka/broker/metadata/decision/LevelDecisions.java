package io.gokafka.broker.metadata.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecord.SecretSet;
import io.gokafka.broker.metadata.ClusterSecret;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.JoinCluster;
import java.util.List;

/** Decides when the cluster's feature level rises, and which broker versions may join. */
public final class LevelDecisions {
    private LevelDecisions() {}

    /**
     * Raises the level.
     *
     * @param level what all brokers know that were asked
     * @param asked those brokers: when another one has joined since, or one was started again at another address, nothing changes
     */
    public static Decision<Boolean> raise(ClusterState state, FeatureLevel level, List<BrokerRegistered> asked) {
        boolean allWereAsked = asked.containsAll(state.view().brokers());
        if (!allWereAsked || state.level().includes(level)) {
            return Decision.unchanged(false);
        }
        return ClusterDecisions.decision(List.of(new LevelRaised(level)), true);
    }

    /**
     * A new cluster starts with a record that sets the newest level. Features use that order to tell a new cluster from an upgraded one.
     */
    static List<ClusterRecord> ofNewCluster(ClusterState state, JoinCluster first) {
        boolean isNew = state.nextNumber() == 1 && state.level().equals(FeatureLevel.NONE);
        return isNew && first.featureLevel() >= FeatureLevel.NEWEST.number()
                ? List.of(new LevelRaised(FeatureLevel.NEWEST))
                : List.of();
    }

    /** Gives the cluster its secret, if it {@linkplain #lacksSecret lacks one}. */
    public static Decision<Boolean> setSecret(ClusterState state, ClusterSecret fresh) {
        if (!lacksSecret(state.view())) {
            return Decision.unchanged(false);
        }
        return ClusterDecisions.decision(List.of(new SecretSet(fresh)), true);
    }

    /** Whether the feature level allows a cluster secret and none has been set yet. */
    public static boolean lacksSecret(ClusterImage image) {
        return image.level().includes(FeatureLevel.BASE) && image.secret().isEmpty();
    }

    /** Rejects a broker that is too old for the cluster's feature level, because it would stop at the first record that it cannot read. */
    static void checkJoin(ClusterState state, JoinCluster request) {
        int used = state.level().number();
        if (request.featureLevel() < used) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    "broker '" + request.id() + "' is too old for this cluster: the cluster uses feature level " + used
                            + ", but the broker only supports up to level " + request.featureLevel()
                            + ". Upgrade it to the same gokafka version as the other brokers");
        }
    }
}
