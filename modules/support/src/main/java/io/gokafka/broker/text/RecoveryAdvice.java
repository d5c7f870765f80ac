package io.gokafka.broker.text;

/**
 * What brokers tell an operator while the metadata has no leader. Most outages are temporary, so the advice points to the help rather than
 * giving the command.
 */
public final class RecoveryAdvice {
    /** A complete sentence without its final period. */
    public static final String LAST_RESORT =
            "As a last resort, if a majority of brokers have permanently lost their data, see 'gokafka help storage recover'";

    /** The state, what usually ends it, and the last resort. */
    public static final String NO_LEADER =
            "there is currently no metadata leader: start any metadata voters that are down, then try again. "
                    + LAST_RESORT;

    private RecoveryAdvice() {}
}
