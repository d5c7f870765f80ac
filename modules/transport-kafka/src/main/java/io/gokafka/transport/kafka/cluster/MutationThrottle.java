package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.QuotaType;
import io.gokafka.transport.kafka.api.Call;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Enforces the client's {@code controller_mutation_rate} quota (KIP-599) on one request. The broker counts the partitions of each submitted
 * topic.
 *
 * <p>A newer client gets {@code THROTTLING_QUOTA_EXCEEDED} for each topic over the quota, and retries. An older client does not retry that
 * error, so its request is executed in full and its next request is delayed, on any connection.
 *
 * <p>Threading: the connection's reader calls {@link #refusal}. Any thread may call {@link #millis} afterward.
 */
final class MutationThrottle {
    /** Shorter than the 30 s request timeout of most clients. */
    private static final int MAX_WAIT_MILLIS = 20_000;

    private static final QuotaType TYPE = QuotaType.CONTROLLER_MUTATION_RATE;

    private final Quotas quotas;
    private final RequestContext client;
    private final boolean refuses;
    private volatile boolean hasRefused;

    private MutationThrottle(Quotas quotas, RequestContext client, boolean refuses) {
        this.quotas = quotas;
        this.client = client;
        this.refuses = refuses;
    }

    /**
     * Delays an older client to pay for its earlier requests. If the delay would be too long, it is rejected like a newer client.
     *
     * @param retriesFrom the first version of the API that has {@code THROTTLING_QUOTA_EXCEEDED}
     */
    static MutationThrottle begin(Quotas quotas, Call call, int retriesFrom, boolean validateOnly)
            throws InterruptedException {
        if (validateOnly) {
            return new MutationThrottle(Quotas.NONE, call.context(), false);
        }
        int millis = quotas.use(call.context(), TYPE, 0);
        boolean refuses = call.version() >= retriesFrom || millis > MAX_WAIT_MILLIS;
        if (!refuses) {
            TimeUnit.MILLISECONDS.sleep(millis);
        }
        return new MutationThrottle(quotas, call.context(), refuses);
    }

    /** The {@code THROTTLING_QUOTA_EXCEEDED} message for the next topic; empty if the topic may be submitted. */
    Optional<String> refusal() {
        int millis = refuses ? quotas.use(client, TYPE, 0) : 0;
        if (millis == 0) {
            return Optional.empty();
        }
        hasRefused = true;
        return Optional.of("the client exceeded its " + TYPE.key() + " quota: retry in " + millis
                + " ms, or ask an administrator to raise it with 'gokafka quotas set --mutations'");
    }

    /**
     * The response's {@code throttle_time_ms}. A newer client stops sending for that long, so as in Kafka, it only gets one with a
     * rejection.
     */
    int millis() {
        return refuses && !hasRefused ? 0 : quotas.use(client, TYPE, 0);
    }
}
