package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what one backup attempt leaves out, and records why. Not thread-safe. */
final class Scope {
    private final Predicate<String> isExcluded;
    private final PreviousBackup before;
    private final boolean mayBePartial;
    private final List<Manifest.Omission> omissions = new ArrayList<>();

    Scope(Predicate<String> isExcluded, PreviousBackup before, boolean mayBePartial) {
        this.isExcluded = isExcluded;
        this.before = before;
        this.mayBePartial = mayBePartial;
    }

    /** Skips internal topics, whose state is exported instead. */
    private static Stream<ClusterImage.Topic> topicsOf(ClusterImage image) {
        return image.topics().values().stream()
                .filter(topic -> !topic.isInternal() && !BackupsImage.isRestoring(image, topic.id()));
    }

    /** The topics in a complete backup. */
    List<ClusterImage.Topic> wanted(ClusterImage image) {
        return topicsOf(image).filter(topic -> !excludes(image, topic.name())).toList();
    }

    List<String> excluded(ClusterImage image) {
        return topicsOf(image)
                .map(ClusterImage.Topic::name)
                .filter(name -> excludes(image, name))
                .toList();
    }

    /** A topic that a restore is replacing is never excluded, because it must be backed up first. */
    private boolean excludes(ClusterImage image, String topic) {
        return isExcluded.test(topic) && !BackupsImage.of(image).replaces(topic);
    }

    /** Continues without a topic, or without some state if the name is empty. Throws {@code reason} if the attempt must be complete. */
    void leaveOut(String topic, String effect, RequestException reason) {
        if (!mayBePartial || !reason.code().isRetriable()) {
            throw reason;
        }
        omissions.add(before.omission(
                topic, effect + " because " + Printable.message(reason.failure().message())));
    }

    List<Manifest.Omission> omissions() {
        return List.copyOf(omissions);
    }
}
