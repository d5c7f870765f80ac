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
record LinkViews(LinkSet link, List<Copy> copies, LinkNotes notes, Pace.Stats pace, PortableStates states) {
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
        int stopped = (int) copying(copies)
                .filter(each -> each.state() == CopyStatus.State.STOPPED)
                .count();
        long lag = copying(copies).mapToLong(each -> each.lag().orElse(0)).sum();
        return new LinkSummary(
                link.name(),
                link.source().addresses(),
                link.isPaused(),
                copies.size() - promoted,
                count(state -> state != CopyState.COPYING && state != CopyState.PROMOTED),
                promoted,
                stopped,
                failing(copies),
                lag
                        + notes.lacks().values().stream()
                                .mapToLong(PromotionRules.Lack::offsets)
                                .sum(),
                pace.bytesPerSecond(),
                lag > 0 && pace.gainPerSecond() > 0 && stopped == 0 && !link.isPaused()
                        ? OptionalLong.of((long) Math.ceil(lag / pace.gainPerSecond()))
                        : OptionalLong.empty(),
                notes.offsetsAgeSeconds(),
                attention(stopped, promoted > 0 && promoted == copies.size()));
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
        if (pace.keepsFailing() && failing(copies) > 0) {
            all.add(name + "keeps failing to copy " + LinkErrors.plural(failing(copies), "partition") + see);
        }
        if (!notes.topics().problems().isEmpty()) {
            all.add(name + "cannot copy or sync "
                    + LinkErrors.plural(notes.topics().problems().size(), "topic") + see);
        }
        if (!isFinished) {
            Findings.sentences(notes.findings(), Findings::isLack, 3)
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
        copies.forEach(copy -> topics.put(copy.name(), topic(copy)));
        return List.copyOf(topics.values());
    }

    private DescribeLinks.Topic topic(Copy copy) {
        DescribeLinks.State state = switch (copy.state()) {
            case COPYING -> DescribeLinks.State.COPYING;
            case CATCHING_UP, FORCING, SEALING -> DescribeLinks.State.PROMOTING;
            case PROMOTED -> DescribeLinks.State.PROMOTED;
        };
        PromotionRules.Wait note = switch (state) {
            case NOT_COPIED, COPYING ->
                new PromotionRules.Wait(
                        notes.topics().problems().getOrDefault(copy.name(), ""),
                        notes.topics().gone().contains(copy.name()));
            case PROMOTING -> notes.waits().getOrDefault(copy.id(), PromotionRules.Wait.passing(beforeFirstStep(copy)));
            case PROMOTED -> outcome(copy);
        };
        return new DescribeLinks.Topic(
                copy.name(), state, copy.partitionCount(), note.why(), copy.partitions(), note.needsOperator());
    }

    /** An unresponsive source can delay the first step by several timeouts. */
    private static String beforeFirstStep(Copy copy) {
        return copy.state() == CopyState.SEALING ? "" : "waits for the source to respond";
    }

    private PromotionRules.Wait outcome(Copy copy) {
        String outcome = copy.record().outcome();
        PromotionRules.Lack lack = notes.lacks().get(copy.id());
        return lack == null
                ? new PromotionRules.Wait(outcome, PromotionRules.namesLoss(outcome))
                : new PromotionRules.Wait((outcome + " " + lack.text()).strip(), true);
    }

    private int count(Predicate<CopyState> wanted) {
        return (int) copies.stream().map(Copy::state).filter(wanted).count();
    }

    /** The partitions that should be mirroring, but have no leader or no response from the source. */
    static int failing(List<Copy> copies) {
        int silent = copies.stream()
                .filter(copy -> copy.state().isCopying())
                .mapToInt(copy -> copy.partitionCount() - copy.partitions().size())
                .sum();
        return silent
                + (int) copying(copies)
                        .filter(each -> each.state() == CopyStatus.State.FAILING)
                        .count();
    }

    private static Stream<CopyStatus> copying(List<Copy> copies) {
        return copies.stream().filter(copy -> copy.state().isCopying()).flatMap(copy -> copy.partitions().stream());
    }
}
