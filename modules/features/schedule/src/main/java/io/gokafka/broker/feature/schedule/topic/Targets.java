package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.partition.write.AppendGate;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.TopicConfig;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the targets of schedule topics, and explains why a topic must not deliver. Thread-safe and non-blocking.
 *
 * @param defaults the topic defaults from this broker's configuration file
 * @param delivers the broker setting {@code schedule-delivery}
 */
public record Targets(
        Kernel kernel, TopicConfig defaults, AppendCheck checks, AppendGate gate, boolean delivers, Standbys standbys) {
    /** The target in a schedule topic's settings; empty while no ordinary topic has that name. */
    public Optional<Target> find(ClusterImage image, Map<String, String> configs) {
        return ordinaryTarget(image, configs)
                .map(topic -> new Target(topic, defaults.with(image.configsOf(topic, kernel.self())), checks));
    }

    /** Why no record of a schedule topic may be delivered now, with the remedy. */
    public Optional<String> obstacle(ClusterImage image, ClusterImage.Topic schedules) {
        if (image.copies().isReadOnly(schedules.id())) {
            return Optional.of("the topic is a read-only mirror and delivers nothing until it is promoted");
        }
        if (ScheduledRecords.isPaused(schedules.configs())) {
            return Optional.of("the topic is paused; set schedule.paused=false to resume delivery");
        }
        if (image.pausedRetention().contains(schedules.id())) {
            return Optional.of(
                    "the topic was restored; cancel any outdated records, then run 'gokafka backups resume-retention'");
        }
        if (!delivers) {
            return Optional.of("broker " + kernel.self()
                    + " has schedule-delivery=false; restart the brokers without that setting");
        }
        Optional<String> standby = standbys.unconfirmed(schedules);
        if (standby.isPresent()) {
            return Optional.of("standby cluster " + Printable.text(standby.get())
                    + " may have taken over while this cluster was down; if it has not and its link is not running, run 'gokafka topics alter "
                    + schedules.name() + " --delete-config " + ScheduledRecords.STANDBYS + "'");
        }
        String name = ScheduledRecords.targetOf(schedules.configs()).orElseThrow();
        Optional<ClusterImage.Topic> target = ordinaryTarget(image, schedules.configs());
        if (target.isEmpty()) {
            return Optional.of("the target '" + name + "' does not exist; run 'gokafka topics create " + name
                    + "' or change schedule.target");
        }
        if (image.copies().isReadOnly(target.get().id())) {
            return Optional.of("the target '" + name
                    + "' is a read-only mirror or is being restored; promote it or wait for the restore to finish");
        }
        if (gate.checkOf(name).isPresent()) { // each attempt would leave an aborted transaction in the schedule topic
            return Optional.of(
                    "the target '" + name
                            + "' is not accepting new records; free space under its prefix or raise max-bytes with 'gokafka limits set'");
        }
        return lackingRight(schedules, name);
    }

    private static Optional<ClusterImage.Topic> ordinaryTarget(ClusterImage image, Map<String, String> configs) {
        return ScheduledRecords.targetOf(configs)
                .flatMap(image::topic)
                .filter(topic -> ScheduledRecords.targetOf(topic.configs()).isEmpty());
    }

    private Optional<String> lackingRight(ClusterImage.Topic schedules, String target) {
        Authorizer authorizer = kernel.security().authorizer();
        return ScheduleOwner.parse(schedules.configs().getOrDefault(ScheduledRecords.OWNER, ""))
                .filter(_ -> authorizer.mode() != SecurityMode.OFF)
                .flatMap(owner -> ScheduleRights.ofOwner(schedules.name(), target).stream()
                        .filter(right -> !authorizer.has(owner.context(), right))
                        .findFirst()
                        .map(right -> "user '" + Printable.text(owner.user())
                                + "' set the target but is missing the permission " + right
                                + "; grant it, or set schedule.target again as another user"));
    }
}
