package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.feature.contract.GroupConfigs;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.transfer.AclRules;
import io.gokafka.broker.transfer.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Compares everything except records with a link's source; see {@link VerifyLink}. Not thread-safe; single use. */
final class LinkVerifier {
    private static final Duration RETRY_TIME = Duration.ofSeconds(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    private final LinkContext parts;
    private final LinkSet link;
    private final Source source;
    private final Predicate<String> wanted;
    private final List<Finding> findings = new ArrayList<>();

    LinkVerifier(LinkContext parts, LinkSet link, Source source, Predicate<String> wanted) {
        this.parts = parts;
        this.link = link;
        this.source = source;
        this.wanted = wanted;
    }

    VerifyLink.Result run(StateCopier state, SchemaCopier schemas) throws InterruptedException {
        Set<String> gone = link.isPaused() ? compareTopics() : followTopics();
        ClusterImage image = parts.cluster().image();
        Map<ClusterImage.PartitionKey, CopyStatus> reports = parts.poller().ask();
        List<MirrorTopic> mirrors = MirrorTopic.allOf(image, link.id(), reports).stream()
                .filter(mirror -> wanted.test(mirror.name()) && mirror.state() != CopyState.PROMOTED)
                .filter(mirror -> !gone.contains(mirror.name()))
                .toList();
        List<MirrorTopic> promoted = MirrorTopic.promotedOf(image, link.id(), reports).stream()
                .filter(mirror -> wanted.test(mirror.name()))
                .toList();
        List<VerifyLink.End> ends = ends(mirrors);
        comparePromoted(promoted);
        List<MirrorTopic> copying =
                mirrors.stream().filter(mirror -> mirror.state().isCopying()).toList();
        List<String> compared = copying.isEmpty() ? List.of() : compareState(copying, state, schemas);
        List<String> notes = new ArrayList<>(LeftOut.sentences(link.scope(), findings, parts.states()));
        if (!copying.isEmpty()) {
            MigrationCheck.Report move = new MigrationCheck(parts.cluster(), source, link.scope())
                    .run(copying.stream().map(MirrorTopic::name).toList());
            findings.addAll(move.lockouts());
            notes.addAll(move.differences());
            move.unchecked().forEach(each -> notes.add("Not checked. " + each));
        }
        return new VerifyLink.Result(
                ends, promoted.size(), compared, Findings.sentences(findings, Findings::isMissing, 100), notes);
    }

    /** Returns the topics that the source has deleted. */
    private Set<String> followTopics() throws InterruptedException {
        TopicFollower.Followed followed =
                new TopicFollower(parts.cluster(), parts.clock()).follow(link, source, wanted);
        followed.problems().forEach((topic, why) -> missing("Topic " + topic + " is not being copied", why));
        findings.addAll(followed.leftOut());
        return followed.gone();
    }

    /** For a paused link, which must change nothing. The end offsets reveal topics that the source has deleted. */
    private Set<String> compareTopics() {
        ClusterImage image = parts.cluster().image();
        Map<String, CopySet> known = new HashMap<>();
        image.copies().ownedBy(link.id()).forEach(mirror -> known.put(mirror.name(), mirror));
        Predicate<SourceTopics.Topic> matches = NamePatterns.topicsOf(link.scope());
        for (SourceTopics.Topic topic : source.topics().list()) {
            CopySet mirror = known.get(topic.name());
            boolean isLacking = mirror == null
                    ? matches.test(topic)
                    : image.topic(mirror.topic())
                            .filter(here -> here.partitionCount() < topic.partitions())
                            .isPresent();
            if (isLacking && wanted.test(topic.name())) {
                missing("The link is paused and has not copied all partitions of", topic.name());
            }
        }
        return Set.of();
    }

    private List<VerifyLink.End> ends(List<MirrorTopic> mirrors) {
        List<VerifyLink.End> ends = new ArrayList<>();
        new TreeMap<>(MirrorTopic.bounds(source, mirrors)).forEach((partition, bounds) -> {
            try {
                ends.add(new VerifyLink.End(
                        partition.topic(), partition.partition(), bounds.value().end()));
            } catch (SourceException e) {
                missing("Topic " + partition.topic() + " cannot be compared", LinkErrors.text(e));
            }
        });
        return ends;
    }

    private void comparePromoted(List<MirrorTopic> promoted) {
        Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds = MirrorTopic.presentBounds(source, promoted);
        Map<UUID, PromotionRules.MissingRecords> lacks =
                PromotionRules.lacks(parts.cluster().image(), promoted, bounds);
        for (MirrorTopic mirror : promoted) {
            PromotionRules.MissingRecords lack = lacks.get(mirror.id());
            if (lack != null) {
                missing(
                        "Topic " + mirror.name() + " has been promoted",
                        lack.text().replaceFirst("\\.$", ""));
            }
            // A topic that the source has since deleted has no further records.
            boolean isUnknown = !mirror.isComplete()
                    || mirror.allPartitions()
                            .map(bounds::get)
                            .anyMatch(each -> each instanceof Outcome.Failed<SourceLogs.Bounds>(SourceException why)
                                    && !(why instanceof SourceException.Refused refusal
                                            && refusal.reason() == SourceException.Reason.MISSING));
            if (isUnknown) {
                missing(
                        "A local or source leader did not report the end offsets of these promoted topics",
                        mirror.name());
            }
        }
    }

    private List<String> compareState(List<MirrorTopic> mirrors, StateCopier state, SchemaCopier schemas)
            throws InterruptedException {
        mirrors.stream()
                .filter(mirror -> !mirror.isComplete())
                .forEach(mirror ->
                        missing("Group offsets were not compared for leaderless partitions of", mirror.name()));
        ImportRound.Mode mode = link.isPaused() ? ImportRound.Mode.COMPARE : ImportRound.Mode.VERIFY;
        ImportRound round = settledRound(mirrors, state, mode);
        SchemaCopier.Copied registry = schemas.sync(link, mode);
        findings.addAll(round.findings());
        findings.addAll(registry.findings());
        return List.of(
                LinkErrors.plural(round.tally(GroupOffsets.class).parts(), "group"),
                LinkErrors.plural(round.tally(QueuePositions.class).parts(), "queue"),
                LinkErrors.plural(round.tally(GroupConfigs.class).entries(), "group setting"),
                LinkErrors.plural(registry.versions(), "schema version"),
                LinkErrors.plural(round.tally(AclRules.class).entries(), "ACL"),
                LinkErrors.plural(round.tally(SourceAccess.Quotas.class).entries(), "quota"));
    }

    /** Retries a round that failed for a transient reason, such as a new cluster electing its coordinators. */
    private ImportRound settledRound(List<MirrorTopic> mirrors, StateCopier state, ImportRound.Mode mode)
            throws InterruptedException {
        long start = parts.nanos().getAsLong();
        while (true) {
            ImportRound round = new ImportRound(parts, link, StateCopier.targets(source, mirrors), mode);
            var _ = state.copy(round, source);
            if (round.findings().stream().noneMatch(finding -> finding.kind() == Finding.Kind.FAILED)
                    || parts.nanos().getAsLong() - start > RETRY_TIME.toNanos()) {
                return round;
            }
            Thread.sleep(RETRY_PAUSE);
        }
    }

    private void missing(String text, String item) {
        findings.add(Finding.of(Finding.Kind.MISSING, text, item));
    }
}
