package io.gokafka.broker.feature.management.console;

import io.gokafka.api.BrokerId;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.Requests;
import io.gokafka.broker.feature.contract.SchemaCache;
import io.gokafka.broker.feature.management.stats.ClientConcerns;
import io.gokafka.broker.feature.management.stats.StatsCollector;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.common.port.ThrottledRequests;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * The console's dependencies.
 *
 * @param requests reaches the whole cluster, subject to ACLs and, for a {@link Call}, to quotas
 * @param collector has unfiltered statistics. Callers must remove what a user may not see, as they must for {@code image} and {@code
 *     cluster}
 */
public record Backend(
        BrokerId self,
        Requests requests,
        Security security,
        StatsCollector collector,
        Supplier<ClusterImage> image,
        ClusterDirectory cluster,
        InstantSource clock,
        ClientConcerns concerns,
        SchemaCache schemas,
        BrowserSessions sessions) {
    /** This backend with quotas applied, for one call. */
    Backend throttled(ThrottledRequests.Pause pause) {
        return new Backend(
                self,
                new ThrottledRequests(requests, security.quotas(), pause),
                security,
                collector,
                image,
                cluster,
                clock,
                concerns,
                schemas,
                sessions);
    }
}
