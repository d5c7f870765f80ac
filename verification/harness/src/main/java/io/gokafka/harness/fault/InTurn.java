package io.gokafka.harness.fault;

import java.time.Duration;
import java.util.Optional;

/** A fault that is not drawn: see {@link Fault#turn}. */
record InTurn(Fault fault, Duration least) implements Wrapped {
    @Override
    public Optional<Duration> turn() {
        return Optional.of(least);
    }

    @Override
    public boolean isPlanned() {
        return fault.isPlanned();
    }
}
