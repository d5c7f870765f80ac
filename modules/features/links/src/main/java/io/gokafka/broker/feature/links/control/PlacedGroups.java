package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.Marks;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the mirror topics in which a group has had the source's position. Such a group may migrate early and continue on its own. A
 * group that started here without that position may have started at the end of the mirror topic, skipping the source's backlog.
 * Thread-safe.
 */
record PlacedGroups(ImportRound round, Marks marks) {
    /** Marks a link that has tracked this since its creation. Other links cannot tell the two kinds of group apart. */
    static final String FROM_START = "places groups";

    private static final String UNPLACED =
            "Groups whose offsets were never copied may skip records. Reset their offsets before starting them";

    /** Turns a finding about a group's own position into either a note or something missing. */
    Finding judge(String group, Finding finding) {
        if (finding.kind() != Finding.Kind.OWN_POSITION) {
            return finding;
        }
        return !round.hasLinkMark(FROM_START) || marks.all().contains(mark(group, finding.topic()))
                ? new Finding(Finding.Kind.NOTE, finding.topic(), finding.text(), finding.item())
                : new Finding(
                        Finding.Kind.MISSING,
                        finding.topic(),
                        "Some groups started consuming on this cluster before the link copied their offsets, so they may skip records. Force the promotion to accept this."
                                + " To return to the source's offsets and reread what they consumed, stop their"
                                + " members on this cluster and run 'gokafka groups delete-offsets' for",
                        finding.item());
    }

    /** The marks for the topics in which an import left all of these partitions at the source's position. */
    List<String> marksAfter(String group, Set<TopicPartition> partitions, List<Finding> findings) {
        Set<String> topics = new HashSet<>();
        Set<String> unplaced = findings.stream().map(Finding::topic).collect(Collectors.toSet());
        for (TopicPartition partition : partitions) {
            ImportTerms.Mirror mirror = round.mirrors().get(partition.topic());
            (mirror != null && mirror.ends().containsKey(partition.partition()) ? topics : unplaced)
                    .add(partition.topic());
        }
        topics.removeAll(unplaced);
        return topics.stream().map(topic -> mark(group, topic)).toList();
    }

    /** A finding for each of these topics in which the group has never had the source's position. */
    Stream<Finding> unplaced(String group, Stream<String> topics) {
        return topics.distinct()
                .filter(topic -> isUnplaced(group, topic))
                .map(topic -> new Finding(Finding.Kind.FAILED, topic, UNPLACED, group));
    }

    /** For a group whose topics are unknown: a finding, unless it has had the source's position in some topic. */
    Optional<Finding> unplaced(String group) {
        return round.mirrors().keySet().stream().allMatch(topic -> isUnplaced(group, topic))
                ? Optional.of(Finding.of(Finding.Kind.FAILED, UNPLACED, group))
                : Optional.empty();
    }

    private boolean isUnplaced(String group, String topic) {
        return round.hasLinkMark(FROM_START) && !marks.all().contains(mark(group, topic));
    }

    /** All marks that these groups could have. */
    List<String> marksOf(Collection<String> groups) {
        return groups.stream()
                .flatMap(group -> round.mirrors().keySet().stream().map(topic -> mark(group, topic)))
                .toList();
    }

    private String mark(String group, String topic) {
        return Marks.of(new ByteWriter()
                .text(group)
                .text(Objects.requireNonNull(round.mirrors().get(topic)).id().toString()));
    }
}
