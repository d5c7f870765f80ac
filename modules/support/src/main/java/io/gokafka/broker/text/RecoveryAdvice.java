package io.gokafka.broker.text;

/** What brokers tell an operator while the metadata has no leader. Most outages pass, so the advice names the help and not the command line. */
public final class RecoveryAdvice {
    /** A whole sentence without its full stop. */
    public static final String LAST_RESORT =
            "As a last resort, if a majority of brokers have permanently lost their data, see 'gokafka help storage recover'";

    /** The state, what usually ends it, and the last resort. */
    public static final String NO_LEADER =
            "there is currently no metadata leader: start any metadata voters that are down, then try again. "
                    + LAST_RESORT;

    private RecoveryAdvice() {}
}
