package io.gokafka.api.request;

/**
 * The records that wait behind their key, in one partition of a queue that is ordered by key. The counts cover the records that the partition's leader
 * has read ahead.
 *
 * @param blocked how many records wait for an earlier record of their key
 * @param longestLine how many records wait behind {@code blockingOffset}
 * @param blockingOffset the first unfinished record of the key that holds up the others, or else has the most waiting records; -1 when no record waits
 * @param holdsUpOthers whether the records of one key keep the leader from reading further records
 */
public record KeyWaits(long blocked, long longestLine, long blockingOffset, boolean holdsUpOthers) {}
