package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** What the groups of a broker share about elections and handovers. Safe for use by several threads; no method waits for IO. */
public interface BrokerHealth {
    /** For a broker that watches neither its disk nor its peers. */
    BrokerHealth UNWATCHED = new BrokerHealth() {};

    /** Whether this broker's disk has just been slow. The other voters then carry out a handover. */
    default boolean hasSlowDisk() {
        return false;
    }

    /** False for a broker that stops, and for a growing time after a broker has repeatedly failed to take leaderships back. */
    default boolean mayHandBackTo(BrokerId preferred) {
        return true;
    }

    /** Reserves the next turn for a transfer to a preferred leader, and returns the time until that turn. A broker that has just started elects slowly. */
    default Duration handBackTurn() {
        return Duration.ZERO;
    }

    /** Notes why a group has been without a leader for several seconds. The group repeats this while the state lasts. */
    default void electionFailed(LogId group, String reason) {}

    /** Counts the outcome of a transfer to a preferred leader. */
    default void handedBack(BrokerId preferred, boolean succeeded) {}

    /** The future for a transfer to a preferred leader. Only a refusal counts against that broker. */
    default CompletableFuture<Void> watchHandBack(BrokerId preferred) {
        CompletableFuture<Void> transfer = new CompletableFuture<>();
        var _ = transfer.whenComplete((_, failure) -> {
            if (failure == null || failure instanceof ConsensusException.Refused) {
                handedBack(preferred, failure == null);
            }
        });
        return transfer;
    }
}
