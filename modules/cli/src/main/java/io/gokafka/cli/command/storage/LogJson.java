package io.gokafka.cli.command.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.StoredSegment;
import io.gokafka.broker.offline.LogName;
import io.gokafka.cli.text.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON view of a stored log. A log that cannot be read has only its name and the problem. */
final class LogJson {
    private record Name(
            String log,
            @Nullable String topic,
            @Nullable Integer partition,
            @Nullable String topicId) {}

    private record Content(
            long firstIndex,
            long lastIndex,
            long startOffset,
            long endOffset,
            long lastTerm,
            long bytes,
            List<Term> terms,
            List<Segment> segments,
            Vote vote,
            @Nullable SnapshotJson snapshot) {}

    private record Term(long term, long index, long offset) {}

    private record Segment(
            long firstIndex,
            long baseOffset,
            long nextOffset,
            long bytes,
            long maxTimestamp,
            boolean active,
            List<?> files) {}

    private record Vote(long term, @Nullable BrokerId votedFor) {}

    private record SnapshotJson(long index, long term, long offset, List<BrokerId> voters, int bytes) {}

    private record Problem(@Nullable String problem) {}

    private LogJson() {}

    static Object of(LogReport report) {
        LogName name = report.name();
        return Json.merge(
                new Name(
                        name.log().value(),
                        name.partition().map(TopicPartition::topic).orElse(null),
                        name.partition().map(TopicPartition::partition).orElse(null),
                        name.topicId().orElse(null)),
                report.content().<Object>map(LogJson::content).orElse(Map.of()),
                new Problem(report.problem().orElse(null)));
    }

    private static Content content(LogReport.Content content) {
        LogBounds bounds = content.bounds();
        return new Content(
                bounds.firstIndex(),
                bounds.lastIndex(),
                bounds.startOffset(),
                bounds.endOffset(),
                bounds.lastTerm(),
                content.bytes(),
                content.terms().stream()
                        .map(each -> new Term(each.term(), each.index(), each.offset()))
                        .toList(),
                content.segments().stream().map(LogJson::segment).toList(),
                new Vote(content.vote().term(), content.vote().votedFor().orElse(null)),
                content.snapshot()
                        .map(found -> new SnapshotJson(
                                found.index(), found.term(), found.offset(), found.voters(), content.snapshotBytes()))
                        .orElse(null));
    }

    private static Segment segment(StoredSegment stored) {
        LogSegment segment = stored.segment();
        return new Segment(
                segment.firstIndex(),
                segment.baseOffset(),
                segment.nextOffset(),
                segment.sizeInBytes(),
                segment.maxTimestamp(),
                segment.active(),
                stored.files());
    }
}
