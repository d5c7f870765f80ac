package io.gokafka.broker.metadata.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.broker.topic.TopicConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Rejects tiered storage settings that would not work or would delete records unexpectedly. Pure; throws {@link RequestException}. */
public final class TieringRules {
    private TieringRules() {}

    /** Checks the settings of a topic. A topic that is not tiered may have any local retention. */
    static void check(Map<String, String> configs) {
        if (Tiering.isOnIn(configs)) {
            localProblem(configs).ifPresent(problem -> {
                throw invalid(problem);
            });
        }
    }

    /** Checks a change of a topic's settings. For a new topic, {@code before} is empty. */
    public static void checkChange(Map<String, String> before, Map<String, String> after, boolean hasStore) {
        boolean wasOn = Tiering.isOnIn(before);
        if (!wasOn && Tiering.isOnIn(after) && !hasStore) {
            throw invalid(
                    "tiered storage requires an object store: set object-store on every broker to s3://BUCKET/PREFIX or file:///DIRECTORY");
        }
        if (wasOn && !Tiering.isOnIn(after) && !of(after).deletesOnDisable()) {
            throw invalid(
                    "disabling " + Tiering.ENABLE + " deletes the records that exist only in the object store: set "
                            + Tiering.DELETE_ON_DISABLE + "=true to delete them, or keep them and stop uploading with "
                            + Tiering.COPY_DISABLE + "=true");
        }
    }

    /** Rejects a change that puts a local retention above an inherited retention. Both maps include the cluster's defaults. */
    static void checkInherited(Map<String, String> before, Map<String, String> after, TopicConfig.Retention usual) {
        checkInherited(before, after, "retention.ms", usual.maxAgeMillis(), TopicConfig.Retention::maxAgeMillis);
        checkInherited(before, after, "retention.bytes", usual.maxBytes(), TopicConfig.Retention::maxBytes);
    }

    private static void checkInherited(
            Map<String, String> before,
            Map<String, String> after,
            String name,
            long usual,
            ToLongFunction<TopicConfig.Retention> limit) {
        Optional<String> problem = inheritedProblem(after, name, usual, limit);
        if (problem.isPresent() && !problem.equals(inheritedProblem(before, name, usual, limit))) {
            throw invalid(problem.get() + ". The topic inherits '" + name + "' from the brokers");
        }
    }

    private static Optional<String> inheritedProblem(
            Map<String, String> configs, String name, long usual, ToLongFunction<TopicConfig.Retention> limit) {
        if (!Tiering.isOnIn(configs)) {
            return Optional.empty();
        }
        Map<String, String> all = new HashMap<>(configs);
        all.putIfAbsent(name, Long.toString(usual));
        TopicConfig config = DynamicSettings.USUAL_TOPIC.with(all);
        return config.cleanup().deletes()
                ? localProblem(
                        all, name, limit.applyAsLong(config.tiering().local()), limit.applyAsLong(config.retention()))
                : Optional.empty();
    }

    /** The settings of tiered storage among a topic's settings. */
    public static Tiering of(Map<String, String> configs) {
        return DynamicSettings.USUAL_TOPIC.with(configs).tiering();
    }

    /**
     * Describes any conflict between a tiered topic's local and total retention. An inherited retention is not an upper bound here, because
     * it can differ between brokers.
     */
    public static Optional<String> localProblem(Map<String, String> configs) {
        TopicConfig config = DynamicSettings.USUAL_TOPIC.with(configs);
        TopicConfig.Retention local = config.tiering().local();
        return localProblem(
                        configs,
                        "retention.ms",
                        local.maxAgeMillis(),
                        config.retention().maxAgeMillis())
                .or(() -> localProblem(
                        configs,
                        "retention.bytes",
                        local.maxBytes(),
                        config.retention().maxBytes()));
    }

    private static Optional<String> localProblem(Map<String, String> configs, String name, long local, long whole) {
        if (local == Tiering.AS_RETENTION || local == whole) {
            return Optional.empty();
        }
        if (of(configs).isCopyDisabled()) {
            return Optional.of("with " + Tiering.COPY_DISABLE
                    + "=true, records cannot be removed from local disk early: set local." + name + "=-2");
        }
        boolean isAbove =
                whole != TopicConfig.Retention.FOREVER && (local == TopicConfig.Retention.FOREVER || local > whole);
        return isAbove && configs.containsKey(name)
                ? Optional.of("topic setting 'local." + name + "' (" + local + ") must not exceed '" + name + "' ("
                        + whole + ")")
                : Optional.empty();
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_CONFIG, message);
    }
}
