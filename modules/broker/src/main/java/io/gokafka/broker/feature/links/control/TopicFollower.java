package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import io.gokafka.broker.topic.TopicConfig;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Creates the copies of a link's topics, and gives them the partitions and the settings that the source has. For the metadata's leader. */
record TopicFollower(ClusterCalls cluster, InstantSource clock) {
    private static final System.Logger LOG = System.getLogger(TopicFollower.class.getName());

    /**
     * Follows the source once. A topic that the source has deleted stays as it is.
     *
     * @param wanted which of the source's topics to look at
     * @return by name, why a topic is not copied or not followed
     * @throws SourceException when the source does not list its topics
     */
    Map<String, String> follow(LinkSet link, Source source, Predicate<String> wanted) throws InterruptedException {
        Map<String, Copy> copies = new HashMap<>();
        Copy.allOf(cluster.image(), link.id(), Map.of()).forEach(copy -> copies.put(copy.name(), copy));
        Set<String> finished = cluster.image().links().copiesOf(link.id()).stream()
                .filter(copy -> !copy.state().isCopying())
                .map(CopySet::name)
                .collect(Collectors.toSet());
        List<SourceTopics.Topic> topics = source.topics().list().stream()
                .filter(NamePatterns.topicsOf(link.scope()).or(topic -> copies.containsKey(topic.name())))
                .filter(topic -> wanted.test(topic.name()) && !finished.contains(topic.name()))
                .toList();
        Map<String, Outcome<SourceTopics.Settings>> settings = source.topics()
                .settings(topics.stream().map(SourceTopics.Topic::name).toList());
        Map<String, String> problems = new ConcurrentHashMap<>();
        for (SourceTopics.Topic topic : topics) {
            try {
                SourceTopics.Settings own =
                        Objects.requireNonNull(settings.get(topic.name())).value();
                Copy copy = copies.get(topic.name());
                if (copy == null) {
                    create(link, topic, own);
                } else {
                    update(copy, topic, own);
                }
            } catch (SourceException | RequestException e) {
                problems.put(topic.name(), Refusals.text(e));
            }
        }
        return problems;
    }

    private void create(LinkSet link, SourceTopics.Topic topic, SourceTopics.Settings settings)
            throws InterruptedException {
        if (cluster.image().topic(topic.name()).isPresent()) {
            throw new RequestException(
                    ErrorCode.TOPIC_EXISTS,
                    "a topic of this name exists here already: delete it here, or leave it out by"
                            + " 'gokafka links alter " + link.name() + " --exclude'");
        }
        Optional<UUID> sourceId = Optional.of(topic.id()).filter(id -> !id.equals(SourceTopics.NO_ID));
        int factor = link.scope().replicationFactor();
        ClusterMetadata metadata = cluster.kernel().metadata();
        CreateTopic trial = new CreateTopic(topic.name(), topic.partitions(), factor, Map.of(), true);
        int replicas = ClusterCalls.committed(metadata.createTopic(trial))
                .initialVoters()
                .getFirst()
                .size();
        CreateTopic request = new CreateTopic(
                topic.name(), topic.partitions(), factor, CopiedSettings.ofNewCopy(settings, replicas), false);
        var _ = ClusterCalls.committed(metadata.createCopy(request, link.id(), sourceId));
        LOG.log(System.Logger.Level.INFO, "link {0} copies the topic {1}", link.name(), topic.name());
    }

    private void update(Copy copy, SourceTopics.Topic topic, SourceTopics.Settings settings)
            throws InterruptedException {
        if (!copy.isOf(topic.id())) {
            throw Refusals.invalid("the source has deleted the topic, and created another of the same name: delete"
                    + " the copy to have the new topic copied, or keep the copy by a promotion with --force");
        }
        if (topic.partitions() > copy.partitionCount()) {
            var _ = ClusterCalls.committed(cluster.kernel().metadata().growCopy(copy.id(), topic.partitions()));
        }
        Map<String, String> followed = CopiedSettings.of(settings).followed();
        TopicConfig.Retention usual = cluster.kernel().metadata().defaultRetention();
        if (!LinkDecisions.configure(cluster.image(), copy.id(), followed, usual, clock.millis())
                .isEmpty()) {
            cluster.change(image -> LinkDecisions.configure(image, copy.id(), followed, usual, clock.millis()));
        }
    }
}
