package io.gokafka.api.storage;

import io.gokafka.api.BrokerId;
import java.util.Optional;

/**
 * A term and whom the replica voted for in it.
 *
 * @param term 0 before the first election
 * @param votedFor empty when it has not voted in this term
 */
public record Vote(long term, Optional<BrokerId> votedFor) {
    /** Before the first election. */
    public static final Vote NONE = new Vote(0, Optional.empty());

    /** The mark takes the place of a broker, so that every storage format can hold it. */
    private static final Optional<BrokerId> IN_DOUBT = Optional.of(new BrokerId("in-doubt.invalid"));

    /**
     * This vote, marked to say that the replica may have lost votes or entries that it had acknowledged. A storage engine durably stores it
     * before its recovery discards bytes that it cannot prove were never fsynced. Consensus then keeps the replica from outvoting one with an
     * intact log, and removes the mark when the replica has caught up. {@link #NONE} needs no mark, and is returned as is.
     */
    public Vote inDoubt() {
        return equals(NONE) ? this : new Vote(term, IN_DOUBT);
    }

    /** Whether the replica may lack something that it has acknowledged, because it has no vote or is in doubt. */
    public boolean mayHaveForgotten() {
        return equals(NONE) || isInDoubt();
    }

    /** Whether this vote has the mark of {@link #inDoubt}. */
    public boolean isInDoubt() {
        return votedFor.equals(IN_DOUBT);
    }
}
