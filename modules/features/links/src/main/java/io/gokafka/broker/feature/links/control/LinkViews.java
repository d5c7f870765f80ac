package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.transfer.PortableStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A link as clients see it. Pure. */
record LinkViews(
        LinkSet link, List<MirrorTopic> mirrors, LinkNotes notes, Throughput.Stats throughput, PortableStates states) {
    DescribeLinks.Link describe(boolean withTopics) {
        return new DescribeLinks.Link(
                summary(),
                link.source().clusterId(),
                link.scope(),
                link.bytesPerSecond(),
                withTopics ? topics() : List.of(),
                withTopics ? LeftOut.sentences(link.scope(), notes.findings(), states) : List.of());
    }

    private LinkSummary summary() {
        int promoted = count(state -> state == CopyState.PROMOTED);
        int stopped = (int) copying(mirrors)
                .filter(each -> each.state() == CopyStatus.State.STOPPED)
                .count();
        long lag = copying(mirrors).mapToLong(each -> each.lag().orElse(0)).sum();
        return new LinkSummary(
                link.name(),
                link.source().addresses(),
                link.isPaused(),
                mirrors.size() - promoted,
                count(state -> state != CopyState.COPYING && state != CopyState.PROMOTED),
                promoted,
                stopped,
                failing(mirrors),
                lag
                        + notes.lacks().values().stream()
                                .mapToLong(PromotionRules.MissingRecords::offsets)
                                .sum(),
                throughput.bytesPerSecond(),
                lag > 0 && throughput.gainPerSecond() > 0 && stopped == 0 && !link.isPaused()
                        ? OptionalLong.of((long) Math.ceil(lag / throughput.gainPerSecond()))
                        : OptionalLong.empty(),
                notes.offsetsAgeSeconds(),
                attention(stopped, promoted > 0 && promoted == mirrors.size()));
    }

    private List<String> attention(int stopped, boolean isFinished) {
        String name = "Link '" + link.name() + "' ";
        String see = "; see 'gokafka links status " + link.name() + "'.";
        List<String> all = new ArrayList<>();
        if (!notes.lacks().isEmpty()) {
            all.add(name + "has " + LinkErrors.plural(notes.lacks().size(), "promoted topic")
                    + " with more records at the source" + see);
        }
        if (stopped > 0) {
            all.add(name + "has stopped copying " + LinkErrors.plural(stopped, "partition") + see);
        }
        // The source may be shut down once a migration has finished.
        if (link.isPaused() || (isFinished && !notes.source().isEmpty())) {
            return all;
        }
        if (!notes.source().isEmpty()) {
            all.add(name + "cannot read from its source: " + notes.source());
            return all;
        }
        if (throughput.keepsFailing() && failing(mirrors) > 0) {
            all.add(name + "keeps failing to copy " + LinkErrors.plural(failing(mirrors), "partition") + see);
        }
        if (!notes.topics().problems().isEmpty()) {
            all.add(name + "cannot copy or sync "
                    + LinkErrors.plural(notes.topics().problems().size(), "topic") + see);
        }
        if (!isFinished) {
            Findings.sentences(notes.findings(), Findings::isMissing, 3)
                    .forEach(sentence -> all.add("Link '" + link.name() + "': " + sentence));
        }
        return all;
    }

    private List<DescribeLinks.Topic> topics() {
        Map<String, DescribeLinks.Topic> topics = new TreeMap<>();
        notes.topics()
                .problems()
                .forEach((name, why) -> topics.put(
                        name, new DescribeLinks.Topic(name, DescribeLinks.State.NOT_COPIED, 0, why, List.of(), true)));
        mirrors.forEach(mirror -> topics.put(mirror.name(), topic(mirror)));
        return List.copyOf(topics.values());
    }

    private DescribeLinks.Topic topic(MirrorTopic mirror) {
        DescribeLinks.State state = switch (mirror.state()) {
            case COPYING -> DescribeLinks.State.COPYING;
            case CATCHING_UP, FORCING, SEALING -> DescribeLinks.State.PROMOTING;
            case PROMOTED -> DescribeLinks.State.PROMOTED;
        };
        PromotionRules.Wait note = switch (state) {
            case NOT_COPIED, COPYING ->
                new PromotionRules.Wait(
                        notes.topics().problems().getOrDefault(mirror.name(), ""),
                        notes.topics().gone().contains(mirror.name()));
            case PROMOTING ->
                notes.waits().getOrDefault(mirror.id(), PromotionRules.Wait.passing(beforeFirstStep(mirror)));
            case PROMOTED -> outcome(mirror);
        };
        return new DescribeLinks.Topic(
                mirror.name(), state, mirror.partitionCount(), note.why(), mirror.partitions(), note.needsOperator());
    }

    /** An unresponsive source can delay the first step by several timeouts. */
    private static String beforeFirstStep(MirrorTopic mirror) {
        return mirror.state() == CopyState.SEALING ? "" : "waits for the source to respond";
    }

    private PromotionRules.Wait outcome(MirrorTopic mirror) {
        String outcome = mirror.record().outcome();
        PromotionRules.MissingRecords lack = notes.lacks().get(mirror.id());
        return lack == null
                ? new PromotionRules.Wait(outcome, PromotionRules.namesLoss(outcome))
                : new PromotionRules.Wait((outcome + " " + lack.text()).strip(), true);
    }

    private int count(Predicate<CopyState> wanted) {
        return (int) mirrors.stream().map(MirrorTopic::state).filter(wanted).count();
    }

    /** The partitions that should be mirroring, but have no leader or no response from the source. */
    static int failing(List<MirrorTopic> mirrors) {
        int silent = mirrors.stream()
                .filter(mirror -> mirror.state().isCopying())
                .mapToInt(
                        mirror -> mirror.partitionCount() - mirror.partitions().size())
                .sum();
        return silent
                + (int) copying(mirrors)
                        .filter(each -> each.state() == CopyStatus.State.FAILING)
                        .count();
    }

    private static Stream<CopyStatus> copying(List<MirrorTopic> mirrors) {
        return mirrors.stream()
                .filter(mirror -> mirror.state().isCopying())
                .flatMap(mirror -> mirror.partitions().stream());
    }
}
