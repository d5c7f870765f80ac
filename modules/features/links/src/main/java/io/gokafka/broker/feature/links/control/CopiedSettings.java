package io.gokafka.broker.feature.links.control;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.metadata.decision.TieringRules;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import io.gokafka.broker.transfer.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A source topic's settings as its mirror topic gets them. The source's defaults are included, because this cluster's default retention may
 * be shorter.
 *
 * @param followed the settings that are kept in sync until the topic is promoted
 * @param unset the settings that are copied only while the source topic sets them, such as the dead-letter switch
 * @param leftOut as {@code name=value}, the settings that this cluster rejects, and those that require schema IDs that it does not have
 * @param tiering the tiered storage settings for a mirror topic that has no {@code remote.storage.enable} yet. Later changes are not
 *     followed, because disabling tiering deletes records
 */
record CopiedSettings(
        Map<String, String> followed, Set<String> unset, List<String> leftOut, Map<String, String> tiering) {
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final Set<String> OF_REPLICAS = Set.of(MIN_IN_SYNC, "unclean.leader.election.enable");
    private static final String CLEANUP = "cleanup.policy";
    private static final String RETENTION_BYTES = "retention.bytes";

    /** The settings with which Confluent and Redpanda topics require schema IDs. */
    private static final Pattern OF_SCHEMAS = Pattern.compile(
            "(confluent|redpanda)\\.(key|value)\\.(schema\\.(id\\.)?validation|subject\\.name\\.strategy)");

    /** Kafka before 3.6 has a single limit for past and future timestamps. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    /**
     * Classifies a source topic's settings.
     *
     * @param hasSchemas whether the link copies the source's schemas
     * @param canTier whether this cluster has tiered storage
     */
    static CopiedSettings of(SourceTopics.Settings source, boolean hasSchemas, boolean canTier) {
        Map<String, String> followed = new TreeMap<>();
        List<String> leftOut = new ArrayList<>();
        Set<String> unset = new TreeSet<>();
        translated(source.effective()).forEach((name, value) -> {
            // Producers would be rejected after the promotion unless this cluster's registry has the source's IDs.
            boolean lacksSchemas = OF_SCHEMAS.matcher(name).matches() && !hasSchemas;
            boolean isCopied = TopicSetting.hasEffect(name)
                    && !OF_REPLICAS.contains(name)
                    && !name.equals(TopicSetting.DELETION_PROTECTION)
                    && !name.equals(ScheduledRecords.STANDBYS)
                    && !Tiering.hasSetting(name)
                    && !lacksSchemas;
            if (!TopicSetting.isFollowedByCopies(name) && !source.overridden().contains(name)) {
                if (isCopied) {
                    unset.add(name);
                }
            } else if (lacksSchemas || !isAllowed(name, value) || (!canTier && Tiering.isOnIn(Map.of(name, value)))) {
                leftOut.add(Printable.text(name + "=" + value));
            } else if (isCopied) {
                followed.put(name, value);
            }
        });
        return new CopiedSettings(
                followed, unset, leftOut, canTier ? tieringOf(source.effective(), followed) : Map.of());
    }

    private static Map<String, String> tieringOf(Map<String, String> source, Map<String, String> followed) {
        if (!Tiering.isOnIn(source) || followed.getOrDefault(CLEANUP, "").contains("compact")) {
            return Map.of();
        }
        Map<String, String> tiering = new TreeMap<>(Map.of(Tiering.ENABLE, "true"));
        for (String name : List.of("local.retention.ms", "local.retention.bytes")) {
            String value = source.get(name);
            if (value != null && isAllowed(name, value)) {
                Map<String, String> all = new TreeMap<>(followed);
                all.put(name, value);
                if (TieringRules.localProblem(all).isEmpty()) {
                    tiering.put(name, value);
                }
            }
        }
        return Collections.unmodifiableMap(tiering);
    }

    /** Updates a mirror topic's settings, leaving alone those that links do not follow. */
    void applyTo(Map<String, String> configs) {
        configs.keySet().removeIf(TopicSetting::isFollowedByCopies);
        configs.keySet().removeAll(unset);
        configs.putAll(followed);
        if (!configs.containsKey(Tiering.ENABLE)) {
            tiering.forEach(configs::putIfAbsent);
        }
    }

    /** The settings that a topic does not get. */
    List<Finding> findings(String topic) {
        return leftOut.stream()
                .map(setting -> Finding.of(
                        Finding.Kind.NOTE,
                        "Setting " + setting + " " + reason(setting.split("=", 2)[0]) + ", so it is skipped for",
                        topic))
                .toList();
    }

    private static String reason(String name) {
        if (name.equals(Tiering.ENABLE)) {
            return "requires an object store on this cluster";
        }
        return OF_SCHEMAS.matcher(name).matches() ? "requires the source's schemas" : "is not supported";
    }

    /**
     * The settings of a new mirror topic. Producers would fail after the promotion if {@code min.insync.replicas} exceeded the replication
     * factor here.
     */
    static Map<String, String> ofNewMirror(
            SourceTopics.Settings source, boolean hasSchemas, boolean canTier, int replicas) {
        Map<String, String> configs = new TreeMap<>();
        of(source, hasSchemas, canTier).applyTo(configs);
        // From now on, only this cluster's operator changes the deletion protection.
        if (Boolean.parseBoolean(source.effective().get(TopicSetting.DELETION_PROTECTION))) {
            configs.put(TopicSetting.DELETION_PROTECTION, "true");
        }
        String inSync = source.effective().getOrDefault(MIN_IN_SYNC, "");
        if (inSync.matches("[1-9]\\d{0,3}") && Integer.parseInt(inSync) <= replicas) {
            configs.put(MIN_IN_SYNC, inSync);
        }
        return configs;
    }

    /** Translates settings that Kafka can express in other ways. Dropping them would shorten the retention. */
    private static Map<String, String> translated(Map<String, String> effective) {
        Map<String, String> settings = new TreeMap<>(effective);
        String difference = settings.remove(TIMESTAMP_DIFFERENCE);
        if (difference != null) {
            settings.putIfAbsent("message.timestamp.before.max.ms", difference);
            settings.putIfAbsent("message.timestamp.after.max.ms", difference);
        }
        if (settings.getOrDefault(CLEANUP, "delete").isBlank()) {
            settings.putAll(Map.of(CLEANUP, "delete", "retention.ms", "-1", RETENTION_BYTES, "-1"));
        }
        settings.computeIfPresent(RETENTION_BYTES, (_, bytes) -> bytes.startsWith("-") ? "-1" : bytes);
        settings.remove(TopicSetting.DELIVERY_DELAY, "0"); // zero is the default
        return settings;
    }

    private static boolean isAllowed(String name, String value) {
        try {
            TopicConfig.check(
                    name.equals(TopicSetting.DELIVERY_DELAY)
                            ? Map.of(name, value, "message.timestamp.type", "LogAppendTime")
                            : Map.of(name, value));
            return true;
        } catch (RequestException e) {
            return false;
        }
    }
}
