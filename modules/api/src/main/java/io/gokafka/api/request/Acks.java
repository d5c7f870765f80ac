package io.gokafka.api.request;

/** When the broker acknowledges a produce request. */
public enum Acks {
    /** Immediately, before anything is stored. The response has no offset, and records may be lost. */
    NONE,
    /** Once the batch is in the leader's log. It may be lost if the leader fails. */
    LEADER,
    /** Once the batch is durable on a majority of replicas, so it survives as long as a majority does. This is the default. */
    ALL
}
