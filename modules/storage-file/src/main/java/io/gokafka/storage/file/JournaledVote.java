package io.gokafka.storage.file;

import io.gokafka.api.storage.Vote;

/**
 * A vote as stored in the {@link Journal}. It stays there even after later votes, and after its log is deleted.
 *
 * @param serial the serial of the log's last segment when the vote was stored
 * @param vote the vote
 */
record JournaledVote(long serial, Vote vote) {
    /** A log's serial increases by one with each new segment. A new log with the same name starts at a distant, random serial. */
    private static final long SERIALS_PER_LOG = 1 << 20;

    /** Whether the vote belongs to the log whose last segment now has this serial, rather than to an earlier log with the same name. */
    boolean isOfLogAt(long lastSerial) {
        return Math.abs(lastSerial - serial) < SERIALS_PER_LOG;
    }

    /**
     * Returns the vote that wins: this one, or the one in the log's file. A first vote is never journaled, so a log without a vote gets
     * none.
     */
    Vote or(Vote inFile) {
        return !inFile.equals(Vote.NONE) && vote.term() > inFile.term() ? vote : inFile;
    }
}
