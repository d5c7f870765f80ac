package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.feature.links.source.SourceExports;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.Marks;
import io.gokafka.broker.transfer.PortableState;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One read of a source's state and its import by the features. Collects the remaining differences.
 *
 * <p>Threading: thread-safe; blocks.
 */
final class ImportRound {
    /** The prefix of a failed step's message. */
    static final String CANNOT_COPY = "The link cannot copy ";

    /** These errors clear once a broker has caught up or a member has left. */
    private static final Set<ErrorCode> TRANSIENT = EnumSet.of(
            ErrorCode.UNKNOWN_TOPIC,
            ErrorCode.UNKNOWN_PARTITION,
            ErrorCode.FENCED_TERM,
            ErrorCode.GROUP_NOT_EMPTY,
            ErrorCode.INDETERMINATE);

    /** What a round is for. */
    enum Mode {
        /** A periodic sync. */
        FOLLOW,
        /** The final round of a promotion. A group fails while an open transaction holds offsets for it. */
        PROMOTE,
        /** The final round of a forced promotion. */
        FORCE,
        /** Imports, and then compares against the same read. */
        VERIFY,
        /** Only compares. */
        COMPARE
    }

    /** A part of a round that can fail independently. */
    interface Step {
        void run() throws InterruptedException;
    }

    /** Counts, for one kind of state, the nonempty parts, the entries and the differences found. */
    record Tally(int parts, int entries, int differences) {
        static final Tally NONE = new Tally(0, 0, 0);

        Tally plus(Tally other) {
            return new Tally(parts + other.parts, entries + other.entries, differences + other.differences);
        }
    }

    private final LinkContext parts;
    private final LinkSet link;
    private final Map<String, ImportTerms.Mirror> mirrors;
    private final Mode mode;
    private final long term;
    private final long number;
    private final Set<String> promoted;
    private final Predicate<String> ownsTopic;
    private final Queue<Finding> findings = new ConcurrentLinkedQueue<>();
    private final Map<Class<?>, Tally> tallies = new ConcurrentHashMap<>();

    /** Throws {@code NOT_LEADER} if the round would import and this broker is not the metadata leader. */
    ImportRound(LinkContext parts, LinkSet link, Map<String, ImportTerms.Mirror> mirrors, Mode mode) {
        this.parts = parts;
        this.link = link;
        this.mirrors = mirrors;
        this.mode = mode;
        this.term = parts.cluster().term();
        // Checked after reading the term, because a follower knows the next leader's term.
        if (mode != Mode.COMPARE && !parts.cluster().leads()) {
            throw new RequestException(ErrorCode.NOT_LEADER, "this broker is no longer the metadata leader");
        }
        this.number = parts.rounds().getAsLong();
        ClusterImage image = parts.cluster().image();
        List<CopySet> topics = image.copies().ownedBy(link.id());
        this.promoted = topics.stream()
                .filter(mirror -> !mirror.state().isCopying())
                .map(CopySet::name)
                .collect(Collectors.toSet());
        Set<UUID> ids = topics.stream().map(CopySet::topic).collect(Collectors.toSet());
        Predicate<String> matches = NamePatterns.namesOf(link.scope());
        this.ownsTopic =
                name -> image.topic(name).map(topic -> ids.contains(topic.id())).orElseGet(() -> matches.test(name));
    }

    LinkScope scope() {
        return link.scope();
    }

    Mode mode() {
        return mode;
    }

    Map<String, ImportTerms.Mirror> mirrors() {
        return mirrors;
    }

    boolean hasPromotedTopics() {
        return !promoted.isEmpty();
    }

    /** Whether the round covers every partition that the link still mirrors. */
    boolean hasAllPartitions() {
        return MirrorTopic.allOf(parts.cluster().image(), link.id(), Map.of()).stream()
                .filter(mirror -> mirror.state().isCopying())
                .allMatch(mirror -> Optional.ofNullable(mirrors.get(mirror.name()))
                        .filter(own -> own.ends().size() == mirror.partitionCount())
                        .isPresent());
    }

    /** Whether this broker has the feature for a kind of state. */
    boolean knows(Class<?> type) {
        return parts.states().find(type).isPresent();
    }

    /** The parts of a kind of state that the link has copied, so that it notices when the source deletes one. */
    Marks copiedParts(Class<?> type) {
        return new LinkMarks(parts.cluster(), link.id(), state(type).kind() + " parts");
    }

    /** Applies to kinds of state that hold positions. */
    PlacedGroups placedGroups(Class<?> type) {
        return new PlacedGroups(
                this, new LinkMarks(parts.cluster(), link.id(), state(type).kind() + " placed"));
    }

    /** Whether the link itself has a mark. */
    boolean hasLinkMark(String mark) {
        return LinksImage.of(parts.cluster().image())
                .marks(link.id(), SchemaCopier.MARKS)
                .contains(mark);
    }

    /** What a gokafka source exports; empty for other sources. */
    <S> Optional<S> exported(Source source, Class<S> type, String part) throws InterruptedException {
        return SourceExports.read(source, state(type), part);
    }

    /** Imports a part through its feature. */
    <S> void importPart(Class<S> type, String part, S value) throws InterruptedException {
        var _ = importPart(type, part, value, UnaryOperator.identity());
    }

    /** Like the above, but passes each finding through {@code judge} before recording it. Returns the recorded findings. */
    <S> List<Finding> importPart(Class<S> type, String part, S value, UnaryOperator<Finding> judge)
            throws InterruptedException {
        PortableState<S> state = state(type);
        Marks marks = new LinkMarks(parts.cluster(), link.id(), state.kind());
        ImportTerms terms = new ImportTerms(
                "link " + link.name(),
                mirrors,
                ownsTopic,
                promoted,
                marks,
                scope().overwrites() && promoted.isEmpty(),
                term,
                number,
                mode == Mode.COMPARE);
        ImportReport report = state.importFrom(part, value, terms);
        if (mode == Mode.VERIFY) {
            report.findings().stream().map(judge).filter(Findings::isMissing).forEach(findings::add);
            report = state.importFrom(part, value, terms.dryRun());
        }
        List<Finding> judged = report.findings().stream().map(judge).toList();
        findings.addAll(judged);
        long differences = report.findings().stream()
                .filter(finding -> finding.kind() == Finding.Kind.DIFFERS)
                .count();
        tallies.merge(type, new Tally(Math.min(1, report.entries()), report.entries(), (int) differences), Tally::plus);
        return judged;
    }

    /**
     * Runs a step, and records a finding if it fails.
     *
     * @param what what the step copies, such as "the offsets of group 'billing'"
     * @return whether the step succeeded
     */
    boolean attempt(String what, Step step) throws InterruptedException {
        boolean passes;
        RuntimeException failure;
        try {
            step.run();
            return true;
        } catch (SourceException e) {
            passes = e instanceof SourceException.NoAnswer;
            failure = e;
        } catch (RequestException e) {
            passes = e.code().isRetriable() || TRANSIENT.contains(e.code());
            failure = e;
        }
        add(Finding.of(
                passes ? Finding.Kind.FAILED : Finding.Kind.MISSING, CANNOT_COPY + what, LinkErrors.text(failure)));
        return false;
    }

    void add(Finding finding) {
        findings.add(finding);
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }

    Tally tally(Class<?> type) {
        return tallies.getOrDefault(type, Tally.NONE);
    }

    private <S> PortableState<S> state(Class<S> type) {
        return parts.states().find(type).orElseThrow();
    }
}
