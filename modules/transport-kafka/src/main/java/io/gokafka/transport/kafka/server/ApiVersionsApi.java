package io.gokafka.transport.kafka.server;

import io.gokafka.api.request.Feature;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Reports the supported APIs and versions, and the cluster's features. */
final class ApiVersionsApi extends AbstractApi<ApiVersionsRequestData> {
    /**
     * Kafka 4 does not support Produce below version 3 either, but advertises it from 0, because librdkafka before 2.x would otherwise
     * assume that compression is unsupported (KAFKA-18659). As in Kafka, a request with such a version closes the connection.
     */
    private static final short LISTED_OLDEST_PRODUCE = 0;

    /** Valid client software names and versions (KIP-511). */
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    /** Older clients fail on a feature whose minimum version is 0 (KAFKA-17011). */
    private static final int OPTIONAL_FEATURES = 4;

    private static final int NO_NODE = -1;
    private static final String JAVA_CLIENT = "apache-kafka-java";

    private final ApiVersionCollection versions;
    private final Supplier<List<Feature>> features;
    private final BooleanSupplier isSuspended;
    private final Supplier<Optional<TopicDirectory.Owner>> identity;

    /**
     * Creates the API.
     *
     * @param others the other APIs to advertise
     * @param features the features that the broker supports and the cluster uses, as far as is known without blocking
     */
    ApiVersionsApi(
            Collection<Api<?>> others,
            Supplier<List<Feature>> features,
            BooleanSupplier isSuspended,
            Supplier<Optional<TopicDirectory.Owner>> identity) {
        super(ApiKeys.API_VERSIONS, 0, 5);
        this.identity = identity;
        this.features = features;
        this.isSuspended = isSuspended;
        versions = new ApiVersionCollection(others.size() + 1);
        others.forEach(api -> versions.add(range(api)));
        versions.add(range(this));
    }

    private static ApiVersion range(Api<?> api) {
        return new ApiVersion()
                .setApiKey(api.key().id)
                .setMinVersion(api.key() == ApiKeys.PRODUCE ? LISTED_OLDEST_PRODUCE : KafkaApis.oldestServed(api))
                .setMaxVersion(api.newest());
    }

    @Override
    public CompletableFuture<ApiVersionsResponseData> answer(ApiVersionsRequestData request, Call call) {
        if (isSuspended.getAsBoolean() && JAVA_CLIENT.equals(request.clientSoftwareName())) {
            // The Java client asks a connected broker for metadata, and would never try another one. Other clients are
            // spared, because kafka-python would permanently mistake a disconnect for a very old broker.
            return CompletableFuture.failedFuture(new ConnectionEndException("the other brokers have taken over"));
        }
        // From version 5 on, a client may specify the cluster and node that it expects: both or neither (KIP-1242).
        boolean expectsBroker = request.clusterId() != null;
        if ((call.version() >= 3 && !isNamed(request)) || expectsBroker != (request.nodeId() != NO_NODE)) {
            return refusal(Errors.INVALID_REQUEST);
        }
        // A broker that does not know its identity cannot tell that the client is wrong.
        if (expectsBroker
                && identity.get()
                        .filter(self -> !self.equals(new TopicDirectory.Owner(request.clusterId(), request.nodeId())))
                        .isPresent()) {
            // The Java client then drops its broker connections, but keeps the one to its coordinator and waits on it
            // forever.
            call.hangUp().run();
            return refusal(Errors.REBOOTSTRAP_REQUIRED);
        }
        ApiVersionsResponseData answer = new ApiVersionsResponseData().setApiKeys(versions.duplicate());
        if (call.version() >= 3) { // the first version with feature fields
            features.get().forEach(feature -> tell(answer, feature, call.version()));
        }
        return CompletableFuture.completedFuture(answer);
    }

    private static CompletableFuture<ApiVersionsResponseData> refusal(Errors error) {
        return CompletableFuture.completedFuture(new ApiVersionsResponseData().setErrorCode(error.code()));
    }

    private static void tell(ApiVersionsResponseData answer, Feature feature, short version) {
        if (feature.oldest() > 0 || version >= OPTIONAL_FEATURES) {
            answer.supportedFeatures()
                    .add(new SupportedFeatureKey()
                            .setName(feature.name())
                            .setMinVersion((short) feature.oldest())
                            .setMaxVersion((short) feature.newest()));
        }
        if (feature.used() > 0) {
            answer.finalizedFeatures()
                    .add(new FinalizedFeatureKey()
                            .setName(feature.name())
                            .setMinVersionLevel((short) feature.used())
                            .setMaxVersionLevel((short) feature.used()));
        }
        if (feature.name().equals(Feature.LEVEL)) {
            answer.setFinalizedFeaturesEpoch(feature.used()); // the level determines all finalized features
        }
    }

    /** The response to an unsupported ApiVersions version, which lists the versions that the client can use (KIP-511). */
    ApiVersionsResponseData unsupportedVersion() {
        ApiVersionCollection own = new ApiVersionCollection(1);
        own.add(range(this));
        return new ApiVersionsResponseData()
                .setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                .setApiKeys(own);
    }

    private static boolean isNamed(ApiVersionsRequestData request) {
        return SOFTWARE.matcher(request.clientSoftwareName()).matches()
                && SOFTWARE.matcher(request.clientSoftwareVersion()).matches();
    }
}
