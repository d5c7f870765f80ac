package io.gokafka.broker.feature.management.survey;

import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Rights;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What to leave out of the figures of the whole cluster. The right to describe the cluster shows all topics and groups, which monitoring
 * needs, except those that a rule denies to the client. Sums over the cluster stay whole.
 */
public record Denials(Rights rights, RequestContext client) {
    /** A word that has the form of {@link PartitionFigures#name}. */
    private static final Pattern PARTITION = Pattern.compile("(?<![\\w.-])([\\w.-]+)-\\d+");

    /** The topic in an advised command. */
    private static final Pattern ALTERED_TOPIC = Pattern.compile("(?<=gokafka topics alter )([\\w.-]+)");

    /** Whether a rule denies describing a topic. */
    public boolean hidesTopic(String topic) {
        return rights.isDenied(client, Right.topic(Operation.DESCRIBE, topic));
    }

    /** A survey without the hidden topics and groups, and without the offsets of hidden topics. For its status, see {@link #status}. */
    public Survey filter(Survey survey) {
        Map<String, TopicFigures> topics = new LinkedHashMap<>(survey.topics());
        topics.keySet().removeIf(this::hidesTopic);
        Map<String, GroupLag> groups = new LinkedHashMap<>(survey.groups());
        groups.keySet().removeIf(group -> rights.isDenied(client, Right.group(Operation.DESCRIBE, group)));
        groups.replaceAll((_, group) -> group.only(topics.keySet()));
        return new Survey(
                survey.time(),
                survey.hasMetadataLeader(),
                survey.status(),
                topics,
                groups,
                queues(survey),
                survey.omittedGroups());
    }

    private QueueSurvey queues(Survey survey) {
        return survey.queues()
                .only(each -> !hidesTopic(each.topic())
                        && !rights.isDenied(client, Right.group(Operation.DESCRIBE, each.group())));
    }

    /** The status without the moves of hidden topics, and without their names in what needs attention. */
    public DescribeStatus.Result status(Survey survey) {
        DescribeStatus.Result all = survey.status();
        return new DescribeStatus.Result(
                all.clusterId(),
                all.brokers(),
                all.counts(),
                all.rates(),
                all.moves().stream()
                        .filter(move -> !hidesTopic(move.partition().topic()))
                        .toList(),
                hide(all.attention(), survey),
                all.balance(),
                all.links(),
                QueueSummary.byGroup(queues(survey).partitions(), survey.time()),
                all.backups()
                        .map(backups -> new BackupStatus(
                                backups.store(),
                                backups.interval(),
                                backups.last(),
                                hide(List.of(backups.problem()), survey).getFirst(),
                                hide(backups.attention(), survey))));
    }

    private List<String> hide(List<String> sentences, Survey survey) {
        return sentences.stream()
                .map(sentence -> hide(hide(sentence, ALTERED_TOPIC, survey), PARTITION, survey))
                .toList();
    }

    private String hide(String sentence, Pattern topic, Survey survey) {
        return topic.matcher(sentence)
                .replaceAll(name -> survey.topics().containsKey(name.group(1)) && hidesTopic(name.group(1))
                        ? "(hidden)"
                        : name.group());
    }
}
