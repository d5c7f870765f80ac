package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.source.SourceExports;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.transfer.Finding;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates a link's mirror topics, and keeps their partitions and settings in sync with the source. Used on the metadata leader. */
record TopicFollower(ClusterCaller cluster, InstantSource clock) {
    private static final System.Logger LOG = System.getLogger(TopicFollower.class.getName());

    /**
     * The result of a sync.
     *
     * @param problems why each topic is not mirrored or not kept in sync, by name
     * @param gone the mirror topics whose source topics were deleted
     * @param leftOut the settings that the mirror topics did not get
     */
    record Followed(Map<String, String> problems, Set<String> gone, List<Finding> leftOut) {
        static final Followed NOTHING = new Followed(Map.of(), Set.of(), List.of());
    }

    /**
     * Syncs with the source once. A topic that the source has deleted is left as it is.
     *
     * @param wanted selects the source topics to look at
     * @throws SourceException if the source does not list its topics
     */
    Followed follow(LinkSet link, Source source, Predicate<String> wanted) throws InterruptedException {
        Map<String, MirrorTopic> mirrors = new HashMap<>();
        MirrorTopic.allOf(cluster.image(), link.id(), Map.of()).forEach(mirror -> mirrors.put(mirror.name(), mirror));
        Set<String> finished = cluster.image().copies().ownedBy(link.id()).stream()
                .filter(mirror -> !mirror.state().isCopying())
                .map(CopySet::name)
                .collect(Collectors.toSet());
        List<SourceTopics.Topic> topics = source.topics().list().stream()
                .filter(NamePatterns.topicsOf(link.scope()).or(topic -> mirrors.containsKey(topic.name())))
                .filter(topic -> wanted.test(topic.name()) && !finished.contains(topic.name()))
                .toList();
        Set<String> absent = new TreeSet<>(mirrors.keySet());
        absent.removeIf(name -> !wanted.test(name) || finished.contains(name));
        topics.forEach(topic -> absent.remove(topic.name()));
        Map<String, Outcome<SourceTopics.Settings>> settings = source.topics()
                .settings(Stream.concat(topics.stream().map(SourceTopics.Topic::name), absent.stream())
                        .toList());
        boolean hasSchemas = !topics.isEmpty() && copiesSchemas(link.scope(), source);
        Followed followed = new Followed(new TreeMap<>(), new TreeSet<>(), new ArrayList<>());
        for (SourceTopics.Topic topic : topics) {
            try {
                SourceTopics.Settings own =
                        Objects.requireNonNull(settings.get(topic.name())).value();
                followed.leftOut()
                        .addAll(CopiedSettings.of(own, hasSchemas, canTier()).findings(topic.name()));
                if (cluster.kernel().security().authorizer().mode() != SecurityMode.OFF) {
                    ScheduleMirrors.checkTarget(cluster.image(), link, own.effective());
                }
                MirrorTopic mirror = mirrors.get(topic.name());
                if (mirror == null) {
                    create(link, topic, own, hasSchemas);
                } else if (mirror.isOf(topic.id())) {
                    update(mirror, topic, own, hasSchemas);
                } else {
                    noteGone(followed, topic.name(), "has deleted and re-created the topic");
                }
            } catch (SourceException | RequestException e) {
                followed.problems().put(topic.name(), LinkErrors.text(e));
            }
        }
        absent.forEach(name -> explain(followed, name, Objects.requireNonNull(settings.get(name))));
        return followed;
    }

    /** Whether a link's topics may require schema IDs, because the link copies the schemas. */
    static boolean copiesSchemas(LinkScope scope, Source source) {
        return !scope.skipsSchemas() && SourceExports.hasRegistry(source);
    }

    private boolean canTier() {
        return cluster.kernel().metadata().allowsTiering();
    }

    /** A listing also omits the topics that the link's user may not describe. */
    private static void explain(Followed followed, String absent, Outcome<SourceTopics.Settings> answer) {
        if (answer instanceof Outcome.Failed<SourceTopics.Settings>(SourceException failure)) {
            if (failure instanceof SourceException.Refused refusal
                    && refusal.reason() == SourceException.Reason.MISSING) {
                noteGone(followed, absent, "has deleted the topic");
            } else {
                followed.problems().put(absent, LinkErrors.text(failure));
            }
        }
    }

    private static void noteGone(Followed followed, String topic, String what) {
        followed.gone().add(topic);
        followed.problems()
                .put(
                        topic,
                        "the source " + what + ": delete the mirror topic with 'gokafka topics delete " + topic
                                + "', or keep it by promoting it with --topics " + topic + " --force");
    }

    private void create(LinkSet link, SourceTopics.Topic topic, SourceTopics.Settings settings, boolean hasSchemas)
            throws InterruptedException {
        if (cluster.image().topic(topic.name()).isPresent()) {
            throw new RequestException(
                    ErrorCode.TOPIC_EXISTS,
                    "a topic with this name already exists on this cluster: delete that topic, or skip it with"
                            + " 'gokafka links alter " + link.name() + " --exclude'");
        }
        Optional<UUID> sourceId = Optional.of(topic.id()).filter(id -> !id.equals(SourceTopics.NO_ID));
        int factor = link.scope().replicationFactor();
        MetadataAccess metadata = cluster.kernel().metadata();
        // With the default retention, the trial could exceed a limit that the mirror topic itself respects.
        Map<String, String> retention = new HashMap<>(CopiedSettings.ofNewMirror(settings, hasSchemas, canTier(), 1));
        retention.keySet().retainAll(Set.of("retention.ms", "cleanup.policy"));
        CreateTopic trial = new CreateTopic(topic.name(), topic.partitions(), factor, retention, true);
        int replicas = cluster.committed(metadata.createTopic(trial))
                .initialVoters()
                .getFirst()
                .size();
        CreateTopic request = new CreateTopic(
                topic.name(),
                topic.partitions(),
                factor,
                CopiedSettings.ofNewMirror(settings, hasSchemas, canTier(), replicas),
                false);
        var _ = cluster.committed(metadata.createCopy(request, link.id(), sourceId));
        LOG.log(System.Logger.Level.INFO, "Link {0} started copying topic {1}", link.name(), topic.name());
    }

    private void update(
            MirrorTopic mirror, SourceTopics.Topic topic, SourceTopics.Settings settings, boolean hasSchemas)
            throws InterruptedException {
        if (topic.partitions() > mirror.partitionCount()) {
            var _ = cluster.committed(cluster.kernel().metadata().growCopy(mirror.id(), topic.partitions()));
        }
        CopiedSettings followed = CopiedSettings.of(settings, hasSchemas, canTier());
        TopicConfig.Retention usual = cluster.kernel().metadata().defaultRetention();
        if (!LinkDecisions.configure(cluster.image(), mirror.id(), followed, usual, clock.millis())
                .isEmpty()) {
            cluster.change(image -> LinkDecisions.configure(image, mirror.id(), followed, usual, clock.millis()));
        }
    }
}
