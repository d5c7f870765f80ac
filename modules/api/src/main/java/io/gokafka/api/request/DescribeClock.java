package io.gokafka.api.request;

import io.gokafka.api.BrokerId;

/** Asks a broker for the time of day. For brokers among themselves, which compare their clocks. A starting broker answers too. */
public record DescribeClock() implements Request<DescribeClock.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The answer. Times are milliseconds since 1970.
     *
     * @param broker the broker that answers
     * @param machineTime what the clock of the broker's machine shows
     * @param confirmedTime the time that a majority of the brokers last confirmed, plus the time that has passed since; 0 without a confirmation
     */
    public record Result(BrokerId broker, long machineTime, long confirmedTime) implements Response {}
}
