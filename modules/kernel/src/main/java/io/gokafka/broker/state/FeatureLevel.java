package io.gokafka.broker.state;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;

/**
 * Controls what brokers may write to replicated logs. A cluster uses the highest level that all of its brokers support. The metadata leader
 * raises the level once the last broker has been upgraded, unless a broker is holding it for an operator to raise. The level is never
 * lowered.
 *
 * <p>A new record type or version declares the level that it needs ({@link StateRecord#needs}), and cannot be written until the cluster
 * reaches it ({@link StateMachine}). The meaning of a released level never changes; the next change gets a new level. All features of one
 * release share that release's new level.
 *
 * <p>After a release, give {@link #BASE} the released level's number and delete that level's constant. The compiler then lists the checks
 * that are always true.
 *
 * @param number 0 or higher; a cluster with old data can be at any level below {@link #BASE}
 */
public record FeatureLevel(int number) {
    /** The level of metadata that has not recorded one. Records that declare it can be written at any time, even below {@link #BASE}. */
    public static final FeatureLevel NONE = new FeatureLevel(0);

    /**
     * The level of the previous release, and the oldest that a broker serves at. Below it, features do not run and clients are rejected, so
     * nothing has to check for it.
     */
    public static final FeatureLevel BASE = new FeatureLevel(19);

    /**
     * The cluster remembers what was deleted, so that a restore reuses no offset, and neither a reused name nor a returning replica brings
     * anything back. Groups on a mirror wait for their positions, and schedules for their standby.
     */
    public static final FeatureLevel REMOVALS = new FeatureLevel(20);

    /** The highest level that this version supports. */
    public static final FeatureLevel NEWEST = REMOVALS;

    /** Whether data that needs the other level may be written at this one. */
    public boolean includes(FeatureLevel other) {
        return number >= other.number;
    }

    /**
     * Rejects anything that needs a higher level than this one, which must be the cluster's level.
     *
     * @param what what is being rejected, as a plural noun
     * @throws RequestException {@code UNSUPPORTED}, with a message that explains the remedy
     */
    public void require(FeatureLevel needed, String what) {
        if (!includes(needed)) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    what + " require feature level " + needed.number + ", but the cluster is at level " + number
                            + ": upgrade all brokers, then try again. If hold-feature-level is set, also run"
                            + " 'gokafka brokers raise-level'");
        }
    }

    /** Looks up the level that a cluster uses; throws {@link ConfigException} if this version does not support it. */
    public static FeatureLevel used(int number) {
        if (number < 0 || number > NEWEST.number) {
            throw new ConfigException("the cluster uses feature level " + number
                    + ", but this version of gokafka only supports up to level " + NEWEST.number
                    + ": run the same version as the other brokers");
        }
        return new FeatureLevel(number);
    }

    /** The highest level supported by both this broker and another, given the other broker's newest level. */
    public static FeatureLevel common(int newestOfOther) {
        return new FeatureLevel(Math.clamp(newestOfOther, 0, NEWEST.number));
    }

    @Override
    public String toString() {
        return Integer.toString(number);
    }
}
