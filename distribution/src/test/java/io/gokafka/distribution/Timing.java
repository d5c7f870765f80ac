package io.gokafka.distribution;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** How quickly the brokers of a test give up on each other. */
@NullMarked
public enum Timing {
    /** The defaults, for tests of failures. A broker that the test has frozen or cut off delays a command by a second. */
    PRODUCTION(Duration.ofSeconds(1)),

    /** For all other tests. Brokers that share two cores with other tests must not suspect each other and move leaders. */
    RELAXED(TestCluster.TIMEOUT);

    /** How long a command waits for all brokers to catch up with the metadata. */
    final Duration catchUp;

    Timing(Duration catchUp) {
        this.catchUp = catchUp;
    }

    List<String> settings() {
        return switch (this) {
            case PRODUCTION -> List.of();
            case RELAXED ->
                List.of(
                        "avoid-suspect-brokers=false",
                        "disk-stall-timeout=1m",
                        "consensus.failure-timeout=10s",
                        "consensus.verify-timeout=2s");
        };
    }
}
