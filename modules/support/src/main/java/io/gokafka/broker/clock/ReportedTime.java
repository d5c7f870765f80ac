package io.gokafka.broker.clock;

import io.gokafka.api.BrokerId;

/**
 * The time that a broker reports to its peers, in milliseconds since the epoch.
 *
 * @param broker the responding broker
 * @param machineTime the time on its machine's clock
 * @param confirmedTime the time that a majority of the brokers last confirmed, plus the time elapsed since; 0 without a confirmation
 */
public record ReportedTime(BrokerId broker, long machineTime, long confirmedTime) {}
