package io.gokafka.broker.identity;

/**
 * Why a process is not admitted.
 *
 * @param message for the operator: what was found, what that probably means, and the safe next step
 */
public record Objection(Kind kind, String message) {
    /** The kinds, the most binding first. */
    public enum Kind {
        /** The cluster was recovered without this disk. */
        RECOVERED,
        /** Another disk has replaced this disk. */
        FENCED,
        /** This disk has founded a cluster in the place of another cluster's member. */
        SECOND_CLUSTER,
        /** Another process runs as this broker. */
        SECOND_PROCESS,
        /** This disk went back in time. */
        OLD_DISK,
        /** The cluster has gone on with another member's old disk, so this disk may have the last copy of records. */
        LAST_COPY,
        /** Nothing is proven yet. The process asks again. */
        WAIT
    }

    /** Whether the process has to end. */
    public boolean isFinal() {
        return kind != Kind.WAIT;
    }
}
