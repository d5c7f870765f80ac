package io.gokafka.search;

import java.util.Locale;

/** What a scenario bounds: the faults, and the work that the group is given. */
enum Event {
    /** A replica gives up its leader, or its leadership, and organizes an election. */
    ELECTION,
    /** A leader gets a record. */
    RECORD,
    /** A leader is asked to confirm a read. */
    READ,
    /** A leader is asked for other voters. */
    CHANGE,
    /** A leader is asked to hand over. */
    HANDOVER,
    /** A leader's unanswered messages time out. */
    RETRY,
    /** A message is lost. */
    LOSS,
    /** A message arrives at any later step, or never. */
    DELAY,
    /** A message arrives, and may arrive again at any later step. */
    REPEAT,
    /** A voter still reaches its leader when another replica asks for a vote. */
    REFUSAL,
    /** A replica's view loses a peer, or regains the peer. */
    VIEW,
    /** A replica's syncs in the background wait, for any time. */
    STALL,
    /** A broker restarts without the entries that were not synced. */
    CRASH,
    /** A broker restarts with an empty disk. */
    LOST_DISK,
    /** A running broker opens its replica again with an empty store. No view tells the peers. */
    LOST_LOG;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
