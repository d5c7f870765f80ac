package io.gokafka.broker.metadata;

import io.gokafka.api.security.ScramMechanism;
import java.util.Optional;

/**
 * How a user's credentials were last set. Kafka's admin client sends only salted hashes, so a broker cannot compare two passwords. A broker
 * goes by these facts instead.
 *
 * @param timeMillis when the credentials were set, in milliseconds since 1970 on the clock of the metadata's leader
 * @param generation changes when the password is certainly another one: the user is new, or one of gokafka's own clients has changed it
 * @param alone the mechanism that the last call has set; empty when the call has set both
 * @param awaitsOther whether a second call may follow that sets the same password for the other mechanism
 */
public record PasswordChange(long timeMillis, long generation, Optional<ScramMechanism> alone, boolean awaitsOther) {
    /** The generation of a password that an earlier version has stored, or that stands in the file of initial users. */
    public static final long FIRST_GENERATION = 0;
}
