package io.gokafka.broker.hosting;

/**
 * Why a partition that is assigned to this broker does not work here.
 *
 * @param reason for people, on one line
 * @param willCome whether the stored log seems intact and will be opened; that log may have acknowledged records
 * @param isMissing whether the replica is reported as missing; as in Apache Kafka, a new replica is not while it is created
 */
public record Absence(String reason, boolean willCome, boolean isMissing) {
    /** An absence that is reported as missing. */
    public Absence(String reason, boolean willCome) {
        this(reason, willCome, true);
    }
}
