package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.Feature;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Wire;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The features of the cluster, as Kafka's clients hear of them. */
class ApiVersionsApiTest {
    private static final List<Feature> FEATURES = List.of(
            new Feature(Feature.LEVEL, 0, 3, 2),
            new Feature("metadata.version", 25, 30, 25),
            new Feature("transaction.version", 0, 2, 0));

    private static ApiVersionsResponseData ask(int version, List<Feature> features) {
        ApiVersionsRequestData request =
                new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1");
        ApiVersionsApi api = new ApiVersionsApi(List.of(), () -> features, () -> false, Optional::empty);
        return Wire.call(ApiVersionsResponseData.class, api, request, version);
    }

    private static List<String> supported(ApiVersionsResponseData answer) {
        return answer.supportedFeatures().stream()
                .map(f -> f.name() + " " + f.minVersion() + "-" + f.maxVersion())
                .toList();
    }

    @Test
    void featuresAreToldWithWhatTheClusterUses() {
        ApiVersionsResponseData answer = ask(4, FEATURES);
        assertEquals(
                List.of("gokafka.level 0-3", "metadata.version 25-30", "transaction.version 0-2"), supported(answer));
        assertEquals(
                List.of("gokafka.level 2", "metadata.version 25"),
                answer.finalizedFeatures().stream()
                        .map(f -> f.name() + " " + f.maxVersionLevel())
                        .toList(),
                "what is not used is not there");
        assertEquals(2, answer.finalizedFeaturesEpoch());
    }

    /** They take 0 for the oldest version as a defect, and close the connection. */
    @Test
    void olderClientsDoNotHearOfFeaturesThatTheClusterCanDoWithout() {
        assertEquals(List.of("metadata.version 25-30"), supported(ask(3, FEATURES)));
        assertEquals(2, ask(3, FEATURES).finalizedFeatures().size());
        assertEquals(List.of(), supported(ask(2, FEATURES)));
    }

    @ParameterizedTest
    @CsvSource({
        "ours, 2, NONE",
        ", -1, NONE",
        "ours, 3, REBOOTSTRAP_REQUIRED",
        "theirs, 2, REBOOTSTRAP_REQUIRED",
        "ours, -1, INVALID_REQUEST",
        ", 2, INVALID_REQUEST"
    })
    void aClientThatExpectsAnotherBrokerMustBootstrapAgain(@Nullable String cluster, int node, Errors expected) {
        ApiVersionsApi api = new ApiVersionsApi(
                List.of(), List::of, () -> false, () -> Optional.of(new TopicDirectory.Owner("ours", 2)));
        ApiVersionsRequestData request = new ApiVersionsRequestData()
                .setClientSoftwareName("test")
                .setClientSoftwareVersion("1")
                .setClusterId(cluster)
                .setNodeId(node);

        assertEquals(
                expected.code(),
                Wire.call(ApiVersionsResponseData.class, api, request, 5).errorCode());
        assertEquals(expected == Errors.REBOOTSTRAP_REQUIRED, Wire.hangsUp(api, request, 5));
    }

    @Test
    void aBrokerThatStartsHasNoFeaturesYet() {
        ApiVersionsResponseData answer = ask(4, List.of());
        assertEquals(List.of(), supported(answer));
        assertEquals(-1, answer.finalizedFeaturesEpoch());
        assertEquals(1, answer.apiKeys().size());
    }

    @Test
    void aSuspendedBrokerAnswersAClientThatGuessesTheVersion() {
        ApiVersionsApi api = new ApiVersionsApi(List.of(), List::of, () -> true, Optional::empty);
        assertEquals(
                1,
                Wire.call(ApiVersionsResponseData.class, api, new ApiVersionsRequestData(), 0)
                        .apiKeys()
                        .size());
    }
}
