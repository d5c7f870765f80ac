package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Operation;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Nobody needs to raise a feature: the cluster uses each one as soon as all brokers know it. So what is asked for is the case already, can be
 * only tried, or is refused.
 */
final class UpdateFeaturesApi implements Api<UpdateFeaturesRequestData> {
    /** Until then there was a result for each feature, too. */
    private static final short ONE_RESULT_SINCE = 2;

    private final Requests requests;

    UpdateFeaturesApi(Requests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.UPDATE_FEATURES;
    }

    @Override
    public short oldest() {
        return 0;
    }

    @Override
    public short newest() {
        return 2;
    }

    @Override
    public CompletableFuture<UpdateFeaturesResponseData> answer(UpdateFeaturesRequestData request, Call call) {
        Optional<Failure> refusal = call.check(Operation.ALTER, key());
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(new UpdateFeaturesResponseData()
                    .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                    .setErrorMessage(refusal.get().message()));
        }
        List<Feature> known = requests.features();
        Optional<String> problem = request.featureUpdates().stream()
                .flatMap(update -> problem(update, known, request.validateOnly()).stream())
                .findFirst();
        UpdateFeaturesResponseData answer = new UpdateFeaturesResponseData();
        if (problem.isPresent()) {
            answer.setErrorCode(Errors.INVALID_UPDATE_VERSION.code()).setErrorMessage(problem.get());
        } else if (call.version() < ONE_RESULT_SINCE) {
            request.featureUpdates()
                    .forEach(update -> answer.results().add(new UpdatableFeatureResult().setFeature(update.feature())));
        }
        return CompletableFuture.completedFuture(answer);
    }

    private static Optional<String> problem(FeatureUpdateKey update, List<Feature> known, boolean validateOnly) {
        String name = update.feature();
        int wanted = update.maxVersionLevel();
        Optional<Feature> feature =
                known.stream().filter(f -> f.name().equals(name)).findFirst();
        if (feature.isEmpty()) {
            return wanted < 1
                    ? Optional.empty() // it is not used
                    : Optional.of("this broker has no feature " + name + "; it has "
                            + known.stream().map(Feature::name).toList());
        }
        int used = feature.get().used();
        int newest = feature.get().newest();
        if (wanted == used || (validateOnly && wanted > used && wanted <= newest)) {
            return Optional.empty();
        }
        return Optional.of(name + " stays at " + used
                + ": gokafka raises features by itself, as soon as all brokers of the"
                + " cluster know them, and does not lower them. This broker knows " + name + " up to " + newest);
    }
}
