package io.gokafka.broker.request;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.peer.LevelPoll;
import io.gokafka.broker.state.FeatureLevel;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Raises the feature level at an operator's request. The metadata leader first asks every member which levels it supports. */
record RaiseLevelHandler(KernelServices kernel) {
    private static final System.Logger LOG = System.getLogger(RaiseLevelHandler.class.getName());

    RaiseFeatureLevel.Result raise(RaiseFeatureLevel request, RequestContext context) throws InterruptedException {
        return kernel.barrier().change(request, () -> raiseHere(request), context);
    }

    private CompletableFuture<RaiseFeatureLevel.Result> raiseHere(RaiseFeatureLevel request) {
        ClusterImage image = kernel.metadata().image();
        LevelPoll poll = poll(image);
        int used = image.level().number();
        int wanted = request.level().orElseGet(poll::highest);
        check(used, wanted, poll);
        RaiseFeatureLevel.Result result = new RaiseFeatureLevel.Result(used, wanted);
        if (wanted == used || request.validateOnly()) {
            return CompletableFuture.completedFuture(result);
        }
        return kernel.metadata()
                .raiseLevel(FeatureLevel.used(wanted), image.brokers())
                .thenApply(isRaised -> {
                    if (!isRaised) {
                        throw new RequestException(
                                ErrorCode.UNAVAILABLE,
                                "the brokers or the feature level changed during the request; try again");
                    }
                    LOG.log(Level.INFO, "Raised the cluster feature level to {0} on operator request", wanted);
                    return result;
                });
    }

    private LevelPoll poll(ClusterImage image) {
        try {
            return LevelPoll.take(kernel.self(), false, image, kernel.peers());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the request was aborted");
        }
    }

    private static void check(int used, int wanted, LevelPoll poll) {
        if (wanted < used) {
            throw refusal("the cluster is at level " + used + ", and the level cannot be lowered");
        }
        if (wanted < FeatureLevel.BASE.number()) {
            throw refusal("the lowest level that this version serves at is " + FeatureLevel.BASE + ", not " + wanted);
        }
        if (wanted > poll.highest()) {
            throw refusal("the highest level the brokers support is " + poll.highest() + ", not " + wanted);
        }
        List<String> behind = poll.behind(wanted);
        if (wanted > used && !behind.isEmpty()) {
            throw refusal("every broker must support level " + wanted + ", but " + String.join(", ", behind)
                    + ". Upgrade every broker, or remove any that are permanently gone");
        }
    }

    private static RequestException refusal(String why) {
        return new RequestException(ErrorCode.INVALID_REQUEST, "cannot change the feature level: " + why);
    }
}
