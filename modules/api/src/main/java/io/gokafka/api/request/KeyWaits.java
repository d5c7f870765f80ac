package io.gokafka.api.request;

/**
 * The records that are blocked by an earlier record with the same key, in one partition of a key-ordered queue. The counts cover only the
 * records that the partition's leader has read ahead.
 *
 * @param blocked the number of records waiting for an earlier record with their key
 * @param longestLine the number of records waiting behind {@code blockingOffset}
 * @param blockingOffset the first unfinished record of the key that holds up the others, or else of the key with the most waiting records;
 *     -1 if no record is waiting
 * @param holdsUpOthers whether one key's records prevent the leader from reading further
 */
public record KeyWaits(long blocked, long longestLine, long blockingOffset, boolean holdsUpOthers) {}
