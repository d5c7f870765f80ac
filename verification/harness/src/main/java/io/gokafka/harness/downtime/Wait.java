package io.gokafka.harness.downtime;

import java.time.Duration;
import java.util.Locale;

/**
 * The time that one operation has taken.
 *
 * @param subject the operation's partition or group
 * @param hasEnded false when the client still waits
 */
public record Wait(String subject, Duration time, boolean hasEnded) {
    /** The seconds, without a unit. */
    public String seconds() {
        return hasEnded ? String.format(Locale.ROOT, "%.1f", time.toMillis() / 1e3) : "over " + time.toSeconds();
    }
}
