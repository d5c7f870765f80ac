package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import java.util.OptionalLong;

/** Looks into the brokers for the checks, because a share fetch does not tell its leader's term. */
public interface LeaderTerms {
    /** The term in which the broker at a host believes that it leads a partition; empty when the broker does not. */
    OptionalLong of(String host, TopicPartition partition);
}
