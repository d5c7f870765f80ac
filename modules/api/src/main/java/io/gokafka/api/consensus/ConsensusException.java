package io.gokafka.api.consensus;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The reason why a group did not carry out a request. */
public abstract sealed class ConsensusException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private ConsensusException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** This replica is not the leader; nothing was done. */
    public static final class NotLeader extends ConsensusException {
        private static final long serialVersionUID = 1L;

        private final transient Optional<BrokerId> leader;

        /** Creates an exception with the leader, if it is known. */
        public NotLeader(Optional<BrokerId> leader) {
            super("not the leader" + leader.map(l -> "; the leader is " + l).orElse("; no leader is known"), null);
            this.leader = leader;
        }

        /** The leader, if it is known. */
        public Optional<BrokerId> leader() {
            return leader;
        }
    }

    /** It is unknown whether the entry will be committed, because leadership was lost or the replica was closed first. */
    public static final class Indeterminate extends ConsensusException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception that says what happened. */
        public Indeterminate(String message) {
            super(message, null);
        }
    }

    /** Too much is in flight; nothing was done, and the request may be retried later. */
    public static final class Overloaded extends ConsensusException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception that says what was full. */
        public Overloaded(String message) {
            super(message, null);
        }
    }

    /** The replica has failed or is closed; it must be reopened. */
    public static final class ReplicaFailed extends ConsensusException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception with the fault. */
        public ReplicaFailed(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * The leader's log differs from the committed part of this replica's log, because the group continued without it
     * ({@link ReplicaGroup#leadAlone}). This is the cause of the replica's failure; it can rejoin with an empty log.
     */
    public static sealed class Diverged extends ConsensusException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception that says where the logs differ. */
        public Diverged(String message) {
            super(message, null);
        }
    }

    /**
     * The replica has missed entries that compaction has since removed ({@link ReplicaListener#purgedBelow}). This is the cause of its
     * failure. The group has everything that is still valid in its log, so it can rejoin with an empty one.
     */
    public static final class Outdated extends Diverged {
        private static final long serialVersionUID = 1L;

        /** Creates an exception that says what the replica has missed. */
        public Outdated(String message) {
            super(message);
        }
    }

    /** The request is invalid in the group's current state; nothing was done. */
    public static final class Refused extends ConsensusException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception that says what is wrong. */
        public Refused(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
