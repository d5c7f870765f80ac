package io.gokafka.broker.metadata;

import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.state.FeatureLevel;
import java.util.Arrays;
import java.util.Optional;

/** The kernel's metadata record kinds, each with its key in the log (type and version) and the feature level that it requires. */
public enum RecordKind {
    BROKER_REGISTERED(1, 1, FeatureLevel.NONE),
    BROKER_REMOVED(2, 1, FeatureLevel.NONE),
    TOPIC_CREATED(3, 1, FeatureLevel.NONE),
    TOPIC_DELETED(4, 1, FeatureLevel.NONE),
    REPLICAS_ASSIGNED(5, 1, FeatureLevel.NONE),
    LEADER_CHANGED(6, 1, FeatureLevel.NONE),
    PRODUCER_IDS_TAKEN(7, 1, FeatureLevel.NONE),
    PARTITIONS_ADDED(8, 1, FeatureLevel.NONE),
    TOPIC_CONFIGURED(9, 1, FeatureLevel.NONE),
    REPLICAS_MOVED(10, 1, FeatureLevel.NONE),

    /** Requires no level, because it introduces one: {@code LevelDecisions.raise} writes it only once all brokers support the new level. */
    LEVEL_RAISED(11, 1, FeatureLevel.NONE),

    SECRET_SET(12, 1, FeatureLevel.BASE),
    GROUP_CONFIGURED(13, 1, FeatureLevel.BASE),
    ACLS_CHANGED(14, 1, FeatureLevel.BASE),
    USER_CHANGED(15, 1, FeatureLevel.BASE),
    QUOTAS_CHANGED(16, 1, FeatureLevel.BASE),
    RACK_SET(17, 1, FeatureLevel.BASE),
    DIRECTORY_FENCED(18, 1, FeatureLevel.BASE),
    THROTTLE_SET(25, 1, FeatureLevel.BASE),
    DRAIN_SET(22, 1, FeatureLevel.BASE),
    LOSS_SET(23, 1, FeatureLevel.BASE),
    OWNER_DELETED(33, 1, FeatureLevel.BASE),
    COPY_SET(34, 1, FeatureLevel.BASE),
    BROKER_CONFIGURED(35, 1, FeatureLevel.BASE),
    DELAY_LOWERED(36, 1, FeatureLevel.BASE),
    RETENTION_PAUSED(40, 1, FeatureLevel.BASE),
    ENDS_KEPT(50, 1, FeatureLevel.REMOVALS),
    TOPIC_RESTORED(51, 1, FeatureLevel.REMOVALS),
    USER_DELETED(52, 1, FeatureLevel.REMOVALS),
    USER_CHANGED_V2(15, 2, FeatureLevel.BASE),
    QUOTAS_CHANGED_V2(16, 2, FeatureLevel.BASE);

    private static final RecordKind[] ALL = values();

    private final byte type;
    private final byte version;

    @SuppressWarnings("ImmutableEnumChecker") // a record of one int
    private final FeatureLevel needs;

    RecordKind(int type, int version, FeatureLevel needs) {
        this.type = (byte) type;
        this.version = (byte) version;
        this.needs = needs;
    }

    /** The lowest feature level at which all brokers can read it. */
    FeatureLevel needs() {
        return needs;
    }

    /** The key of its records. */
    public byte[] key() {
        return new byte[] {type, version};
    }

    /** The kind of a key; empty when the key is not the kernel's. */
    static Optional<RecordKind> find(byte[] key) {
        for (RecordKind kind : ALL) {
            if (key.length == 2 && key[0] == kind.type && key[1] == kind.version) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** The kind of a key; throws {@link ConfigException} when the key is not the kernel's. */
    static RecordKind of(byte[] key) {
        return find(key)
                .orElseThrow(
                        () -> new ConfigException(
                                "the cluster metadata contains a record of unknown type " + Arrays.toString(key)
                                        + ": this version of gokafka is too old for the cluster or is missing a feature; run the same version as the other brokers"));
    }
}
