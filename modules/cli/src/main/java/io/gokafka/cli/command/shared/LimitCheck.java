package io.gokafka.cli.command.shared;

import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Optional;

/** Asks whether several topics fit the limits of their prefixes, before a command creates the first topic. */
public final class LimitCheck {
    private LimitCheck() {}

    /** See {@link CheckPrefixLimits}. A cluster of an earlier version has no limits. */
    public static Optional<CheckPrefixLimits.Violation> violation(
            GokafkaClient client, List<AlterPrefixLimits> changes, List<CheckPrefixLimits.Topic> topics) {
        try {
            return topics.isEmpty()
                    ? Optional.empty()
                    : client.ask(new CheckPrefixLimits(changes, topics)).violation();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNSUPPORTED) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
