package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DeleteLink;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.api.request.PauseLink;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.client.cluster.Caller;
import java.util.List;
import java.util.Optional;

/**
 * Manages links, which mirror another cluster's topics with their offsets. Every method blocks, and fails with {@link
 * io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}. The code is {@code UNKNOWN_LINK} if no link has the given
 * name. A change is committed when its method returns. {@link #check}, {@link #create} and {@link #alter} wait for the source, so the
 * operation timeout must exceed the source's {@code request.timeout.ms}.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * void copy(GokafkaClient client) {
 *     SourceContact kafka = new SourceContact(List.of(HostPort.parse("kafka1:9092")), Map.of());
 *     client.links().create("old", kafka, LinkScope.ofTopics("orders*"), 0);
 *     System.out.println(client.links().describe("old").summary().lag());
 * }
 * }
 */
public final class Links {
    private final Caller caller;

    Links(Caller caller) {
        this.caller = caller;
    }

    /**
     * Reports what a link would mirror and what would prevent it, without changing anything. Fails with {@code SOURCE_FAILED} if the source
     * cannot be read.
     */
    public CheckLink.Result check(SourceContact source, LinkScope scope) {
        return caller.askWithLongTimeout(new CheckLink(source, scope), _ -> Optional.empty());
    }

    /**
     * Creates a link; see {@link CreateLink}.
     *
     * @param bytesPerSecond the maximum rate at which the link reads from the source; 0 for no limit
     * @return what the link will mirror; empty if the link was created but the response was lost
     */
    public Optional<CheckLink.Result> create(String name, SourceContact source, LinkScope scope, long bytesPerSecond) {
        CheckLink.Result lost = new CheckLink.Result("", List.of(), 0, 0, 0, List.of(), List.of(), List.of());
        CreateLink.Result created = caller.askWithLongTimeout(
                new CreateLink(name, source, scope, bytesPerSecond),
                failure ->
                        Optional.of(new CreateLink.Result(lost)).filter(_ -> failure.code() == ErrorCode.LINK_EXISTS));
        return Optional.of(created.plan()).filter(plan -> !plan.equals(lost));
    }

    /** All links, sorted by name. The figures may be a second old. */
    public List<LinkSummary> list() {
        return caller.ask(new DescribeLinks(Optional.empty())).links().stream()
                .map(DescribeLinks.Link::summary)
                .toList();
    }

    /** One link with its topics and partitions. */
    public DescribeLinks.Link describe(String name) {
        return caller.ask(new DescribeLinks(Optional.of(name))).links().getFirst();
    }

    /** Changes a link's source addresses and credentials, scope or rate limit. */
    public void alter(AlterLink change) {
        caller.askWithLongTimeout(change, _ -> Optional.empty());
    }

    /** Stops all reading from the source. */
    public void pause(String name) {
        caller.ask(new PauseLink(name));
    }

    /** Resumes a paused link, and retries all of its stopped partitions. */
    public void resume(String name) {
        var _ = resume(name, List.of(), false);
    }

    /** Resumes a link as described in {@link ResumeLink}, and returns the partitions whose gaps were accepted. */
    public List<TopicPartition> resume(String name, List<String> topics, boolean acceptGaps) {
        return caller.ask(new ResumeLink(name, topics, acceptGaps)).acceptedGaps();
    }

    /**
     * Starts or cancels the promotion of the topics that match the patterns, and returns their names without waiting. A topic is writable
     * once {@link #describe} shows it as promoted, and its note then says what was lost.
     */
    public List<String> promote(String name, List<String> topics, PromoteTopics.Mode mode) {
        return caller.ask(new PromoteTopics(name, topics, mode)).topics();
    }

    /**
     * Compares a mirror partition with its source in several steps, and returns the totals. Both sides read the whole partition. The
     * operation timeout applies to each step.
     */
    public VerifyCopy.Result verify(TopicPartition partition) {
        VerifyCopy.Result sum = new VerifyCopy.Result(0, false, 0, 0, 0, Optional.empty());
        while (!sum.isDone()) {
            VerifyCopy.Result step = caller.ask(new VerifyCopy(partition.topic(), partition.partition(), sum.next()));
            sum = new VerifyCopy.Result(
                    step.next(),
                    step.isDone(),
                    sum.batches() + step.batches(),
                    sum.bytes() + step.bytes(),
                    sum.compactedRecords() + step.compactedRecords(),
                    step.difference());
        }
        return sum;
    }

    /**
     * Compares groups, queues, schemas, ACLs and quotas with the source, for the topics that match the patterns; see {@link VerifyLink}.
     */
    public VerifyLink.Result verify(String name, List<String> topics) {
        return caller.askWithLongTimeout(new VerifyLink(name, topics), _ -> Optional.empty());
    }

    /** Deletes a link; see {@link DeleteLink}. */
    public void delete(String name, boolean deleteCopies) {
        caller.ask(
                new DeleteLink(name, deleteCopies),
                failure -> Optional.of(new DeleteLink.Result()).filter(_ -> failure.code() == ErrorCode.UNKNOWN_LINK));
    }
}
