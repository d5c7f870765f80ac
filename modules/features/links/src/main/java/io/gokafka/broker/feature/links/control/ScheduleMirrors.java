package io.gokafka.broker.feature.links.control;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** The rules for mirroring schedule topics. Pure. Rejections are {@link RequestException}s. */
final class ScheduleMirrors {
    private ScheduleMirrors() {}

    /** On a secured cluster, the source's users must not be able to pick one of this cluster's topics as a target. */
    static void checkTarget(ClusterImage image, LinkSet link, Map<String, String> configs) {
        ScheduledRecords.targetOf(configs).ifPresent(target -> {
            boolean isOfLink = image.topic(target)
                    .map(topic -> image.copies()
                            .find(topic.id())
                            .filter(mirror -> mirror.owner().equals(link.id()))
                            .isPresent())
                    .orElseGet(() -> NamePatterns.namesOf(link.scope()).test(target));
            if (!isOfLink) {
                throw LinkErrors.invalid("the topic delivers to '" + Printable.text(target)
                        + "', which the link does not copy: add the target to the link, or exclude the schedule topic");
            }
        });
    }

    /** A delivery changes both topics, so mirroring one for longer than the other would lose or repeat records. */
    static void checkPromotedTogether(ClusterImage image, UUID link, List<CopySet> promoted) {
        Set<String> named = promoted.stream().map(CopySet::name).collect(Collectors.toSet());
        Set<String> copying = image.copies().ownedBy(link).stream()
                .filter(mirror -> mirror.state().isCopying())
                .map(CopySet::name)
                .collect(Collectors.toCollection(TreeSet::new));
        for (String topic : copying) {
            image.topic(topic)
                    .flatMap(found -> ScheduledRecords.targetOf(found.configs()))
                    .filter(target -> copying.contains(target) && named.contains(target) != named.contains(topic))
                    .ifPresent(target -> {
                        throw LinkErrors.invalid("schedule topic '" + topic + "' delivers to '" + target
                                + "': promote both topics in one command, so that no records are lost or duplicated");
                    });
        }
    }

    /** What a planned promotion waits for. The source could otherwise deliver a record between the link's last reads of the two topics. */
    static Optional<PromotionRules.Wait> obstacle(ClusterImage image, String topic) {
        return scheduleTopic(image, topic)
                .filter(found -> !ScheduledRecords.isPaused(found.configs()))
                .map(_ -> PromotionRules.Wait.passing(
                        "waits for the source to stop delivering: set schedule.paused=true on the source topic"));
    }

    /** The schedule topics that a link mirrors, and whose promotion can still be canceled. */
    static List<String> onStandby(ClusterImage image, UUID link) {
        return image.copies().ownedBy(link).stream()
                .filter(mirror -> mirror.state() == CopyState.COPYING || mirror.state() == CopyState.CATCHING_UP)
                .map(CopySet::name)
                .filter(name -> scheduleTopic(image, name).isPresent())
                .toList();
    }

    /** The step that remains for the operator after a promotion. */
    static Optional<String> noteOnPause(ClusterImage image, String topic) {
        return scheduleTopic(image, topic)
                .filter(found -> ScheduledRecords.isPaused(found.configs()))
                .map(_ -> "The topic is paused: set schedule.paused=false in this cluster only.");
    }

    private static Optional<ClusterImage.Topic> scheduleTopic(ClusterImage image, String name) {
        return image.topic(name)
                .filter(topic -> ScheduledRecords.targetOf(topic.configs()).isPresent());
    }

    /** What to do about records of a promoted topic that only the source has; empty if the topic is unrelated to schedules. */
    static Optional<String> adviceOnLack(ClusterImage image, String topic) {
        if (scheduleTopic(image, topic).isPresent()) {
            return Optional.of(
                    "Do not copy all of those records, because they would overwrite newer schedules on this cluster. Pause the topic at the source, and resend only the application schedules and cancellations that still apply.");
        }
        boolean isTarget = image.topics().values().stream()
                .anyMatch(other -> ScheduledRecords.targetOf(other.configs()).equals(Optional.of(topic)));
        return isTarget
                ? Optional.of(
                        "Do not copy all of those records, because this cluster delivers the same scheduled records. Resend only those that producers wrote directly to this topic.")
                : Optional.empty();
    }
}
