package io.gokafka.storage.file;

import io.gokafka.api.storage.Vote;

/**
 * A vote as the {@link Journal} has it. The journal keeps it after later votes, and after its log was deleted.
 *
 * @param serial of the log's last segment when the vote was stored
 * @param vote the vote
 */
record JournaledVote(long serial, Vote vote) {
    /** The serials of a log grow by one for each new segment. A new log of the same name begins at a random serial, far away. */
    private static final long SERIALS_OF_A_LOG = 1 << 20;

    /** Whether it is of a log whose last segment has a serial now, and not of an earlier log of that name. */
    boolean isOfLogAt(long lastSerial) {
        return Math.abs(lastSerial - serial) < SERIALS_OF_A_LOG;
    }

    /** The vote that counts beside that of the log's file. A first vote is never in the journal, so a log without a vote gets none. */
    Vote or(Vote inFile) {
        return !inFile.equals(Vote.NONE) && vote.term() > inFile.term() ? vote : inFile;
    }
}
