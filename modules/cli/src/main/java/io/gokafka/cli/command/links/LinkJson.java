package io.gokafka.cli.command.links;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.cli.text.Json;
import java.util.List;
import java.util.OptionalLong;

/** The JSON view of a link's summary. */
public record LinkJson(
        String name,
        List<HostPort> source,
        boolean paused,
        int copies,
        int promoting,
        int promoted,
        int stoppedPartitions,
        int failingPartitions,
        long lag,
        long bytesPerSecond,
        List<String> attention,
        OptionalLong secondsLeft,
        OptionalLong offsetsAgeSeconds) {
    private record Details(String sourceClusterId, long rateLimit, List<String> notCopied, List<Topic> topics) {}

    record Topic(
            String name,
            String state,
            String note,
            boolean needsOperator,
            OptionalLong lag,
            List<Partition> partitions) {}

    record Partition(int partition, String state, long end, String problem, OptionalLong sourceEnd) {}

    public static LinkJson of(LinkSummary link) {
        return new LinkJson(
                link.name(),
                link.source(),
                link.isPaused(),
                link.copies(),
                link.promoting(),
                link.promoted(),
                link.stoppedPartitions(),
                link.failingPartitions(),
                link.lag(),
                link.bytesPerSecond(),
                link.attention(),
                link.secondsLeft(),
                link.offsetsAgeSeconds());
    }

    static Object withTopics(DescribeLinks.Link link) {
        return Json.merge(
                of(link.summary()),
                new Details(
                        link.sourceClusterId(),
                        link.rateLimit(),
                        link.notCopied(),
                        link.topics().stream().map(LinkJson::topic).toList()));
    }

    static Topic topic(DescribeLinks.Topic topic) {
        List<Partition> partitions = topic.partitions().stream()
                .map(each -> new Partition(
                        each.partition(), LinkViews.word(each.state()), each.end(), each.problem(), each.sourceEnd()))
                .toList();
        return new Topic(
                topic.name(),
                LinkViews.word(topic.state()),
                topic.note(),
                topic.needsOperator(),
                topic.lag(),
                partitions);
    }
}
