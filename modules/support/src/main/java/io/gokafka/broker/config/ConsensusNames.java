package io.gokafka.broker.config;

import io.gokafka.api.BrokerId;
import java.util.Optional;

/** Checks whether a data directory or another broker uses the same consensus plugin as this broker. */
public final class ConsensusNames {
    /** A data directory that uses this plugin always names it. */
    public static final String JGROUPS_RAFT = "jgroups-raft";

    /** The stored name of the built-in engine. A data directory or a broker that names no consensus has this one. */
    public static final String BUILTIN = "jgroups";

    private static final String BUILTIN_ALIAS = "builtin";

    /** For a message that lists the installed plugins by their stored names. */
    public static final String ALIAS_HINT = "For the built-in engine, use " + BUILTIN_ALIAS + " or " + BUILTIN;

    private ConsensusNames() {}

    /** The name that is stored and reported for a value of the {@code consensus} setting. */
    public static String stored(String configured) {
        return configured.equals(BUILTIN_ALIAS) ? BUILTIN : configured;
    }

    /** A stored name for a listing. The built-in engine gets the name that the manual uses too. */
    public static String shown(String stored) {
        return stored.equals(BUILTIN) ? BUILTIN_ALIAS + " (" + BUILTIN + ")" : stored;
    }

    /** Like {@link #describe}, but also with the name that the manual uses, where that differs. */
    public static String explain(Optional<String> other) {
        return describe(other) + (other.orElse(BUILTIN).equals(BUILTIN) ? " (" + BUILTIN_ALIAS + ")" : "");
    }

    /**
     * Whether the other side may have the same consensus.
     *
     * @param other empty when the other side does not name its consensus
     */
    public static boolean match(String own, Optional<String> other) {
        return other.map(own::equals).orElse(!own.equals(JGROUPS_RAFT));
    }

    /** Why a broker cannot join a cluster. */
    public static String refusal(BrokerId broker, Optional<String> ofBroker, Optional<String> ofCluster) {
        return "broker '" + broker + "' uses " + explain(ofBroker) + ", but the cluster uses " + explain(ofCluster)
                + ": start the broker with --set " + describe(ofCluster);
    }

    /** The other side's consensus for a message, as {@code consensus=NAME}. */
    public static String describe(Optional<String> other) {
        return "consensus=" + other.orElse(BUILTIN);
    }
}
