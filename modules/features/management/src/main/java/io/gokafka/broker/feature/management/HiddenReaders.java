package io.gokafka.broker.feature.management;

import io.gokafka.api.request.FindHiddenReaders;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.management.stats.StatsCollector;
import io.gokafka.broker.security.access.Authorizer;
import java.time.Duration;

/** Handles {@link FindHiddenReaders}. Thread-safe; blocks. */
record HiddenReaders(StatsCollector collector, Authorizer authorizer) {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    FindHiddenReaders.Result find(FindHiddenReaders request, RequestContext client) throws InterruptedException {
        return new FindHiddenReaders.Result(!authorizer.hasAll(client)
                && collector
                        .fresh(TIMEOUT)
                        .readersOf(request.topic())
                        .anyMatch(group -> !authorizer.has(client, Right.group(Operation.DESCRIBE, group))));
    }
}
