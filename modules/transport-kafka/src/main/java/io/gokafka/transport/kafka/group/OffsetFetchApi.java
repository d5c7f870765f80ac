package io.gokafka.transport.kafka.group;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Fetches groups' committed offsets. */
final class OffsetFetchApi extends AbstractApi<OffsetFetchRequestData> {
    /** From this version on, a request can cover multiple groups. */
    private static final short BATCHES = 8;

    /** From this version on, topics are identified by ID. */
    private static final short TOPIC_IDS = 10;

    private final Requests requests;
    private final TopicDirectory topics;

    OffsetFetchApi(Requests requests, TopicDirectory topics) {
        super(ApiKeys.OFFSET_FETCH, 1, TOPIC_IDS);
        this.requests = requests;
        this.topics = topics;
    }

    @Override
    public CompletableFuture<OffsetFetchResponseData> answer(OffsetFetchRequestData request, Call call) {
        if (call.version() < BATCHES) {
            OffsetQuestion question =
                    new OffsetQuestion(request.groupId(), Optional.empty(), OffsetQuestion.topics(request));
            return read(question, request.requireStable(), call).thenApply(answer -> answer.single(call.version()));
        }
        List<CompletableFuture<OffsetAnswer>> groups = request.groups().stream()
                .map(group -> read(question(group, call), request.requireStable(), call))
                .toList();
        return Answers.all(groups)
                .thenApply(answers -> new OffsetFetchResponseData()
                        .setGroups(answers.stream().map(OffsetAnswer::ofMany).toList()));
    }

    private CompletableFuture<OffsetAnswer> read(OffsetQuestion question, boolean stable, Call call) {
        boolean byId = call.version() >= TOPIC_IDS;
        Predicate<String> visible = topic -> call.rights()
                .check(call.context(), Right.topic(Operation.DESCRIBE, topic), key().name)
                .isEmpty();
        Set<String> hidden = question.topics().orElse(List.of()).stream()
                .flatMap(topic -> topic.name().stream())
                .filter(visible.negate())
                .collect(Collectors.toSet());
        FetchOffsets request = new FetchOffsets(
                question.group(),
                question.partitions()
                        .map(all -> all.stream()
                                .filter(each -> !hidden.contains(each.topic()))
                                .toList()),
                question.member(),
                stable);
        return Answers.map(
                requests.submit(request, call.context()),
                found -> question.topics().isPresent()
                        ? OffsetAnswer.of(question, found, hidden)
                        : OffsetAnswer.ofAll(question, found, byId ? Optional.of(topics) : Optional.empty()),
                failure -> OffsetAnswer.failed(question, GroupErrors.ofOffsets(failure.code())));
    }

    private OffsetQuestion question(OffsetFetchRequestGroup group, Call call) {
        Optional<CommitOffsets.Member> member = Optional.ofNullable(group.memberId())
                .filter(_ -> group.memberEpoch() >= 0)
                .map(id -> new CommitOffsets.Member(id, group.memberEpoch()));
        return new OffsetQuestion(
                group.groupId(),
                member,
                Optional.ofNullable(group.topics())
                        .map(all -> all.stream()
                                .map(topic -> topic(topic, call))
                                .sorted(Comparator.comparing(
                                        topic -> topic.name().isEmpty())) // unknown IDs last, as in Kafka
                                .toList()));
    }

    private OffsetQuestion.Topic topic(OffsetFetchRequestTopics topic, Call call) {
        Optional<String> name = call.version() < TOPIC_IDS
                ? Optional.of(topic.name())
                : topics.find(Uuids.of(topic.topicId())).map(TopicDirectory.Topic::name);
        return new OffsetQuestion.Topic(name, topic.topicId(), topic.partitionIndexes());
    }
}
