package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Keeps the names and settings of tiered topics in the store, because tiered objects carry only a topic ID. Runs on the metadata leader.
 * Not thread-safe; blocks.
 */
public final class TopicCatalog {
    private static final System.Logger LOG = System.getLogger(TopicCatalog.class.getName());

    /** The catalog is rewritten periodically, in case the store has lost it. */
    private static final Duration RENEWAL = Duration.ofHours(1);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final BackupContext parts;
    private List<Manifest.Topic> written = List.of();
    private long seenIndex = -1;
    private Deadline nextWrite = Deadline.in(Duration.ZERO);

    /** Does not access the store. */
    public TopicCatalog(BackupContext parts) {
        this.parts = parts;
    }

    /** Writes the catalog if the topics have changed. */
    public void pass() throws InterruptedException {
        long index = parts.cluster().kernel().metadata().latest().index();
        boolean isDue = nextWrite.passed();
        if (!parts.cluster().leads()) {
            nextWrite = Deadline.in(Duration.ZERO); // another leader may write meanwhile
        } else if (isDue || index != seenIndex) {
            seenIndex = index;
            ClusterImage image = parts.cluster().image();
            List<Manifest.Topic> topics = tieredIn(image);
            if (isDue || !topics.equals(written)) {
                nextWrite = Deadline.in(write(image, topics) ? RENEWAL : AFTER_FAILURE);
            }
        }
    }

    private static List<Manifest.Topic> tieredIn(ClusterImage image) {
        return image.topics().values().stream()
                .filter(topic -> Tiering.isOnIn(topic.configs()) && !BackupsImage.isRestoring(image, topic.id()))
                .map(topic -> new Manifest.Topic(
                        topic.name(),
                        topic.id(),
                        topic.replicationFactor(),
                        topic.configs(),
                        Collections.nCopies(topic.partitionCount(), Manifest.Log.EMPTY)))
                .toList();
    }

    private boolean write(ClusterImage image, List<Manifest.Topic> topics) throws InterruptedException {
        if (topics.isEmpty() && written.isEmpty()) {
            return true;
        }
        try {
            var _ = parts.guard().claim();
            var _ = parts.cluster().confirmedImage();
            parts.archives()
                    .own()
                    .nameTieredTopics(new Manifest(
                            new Backup("", parts.clock().millis(), topics.size(), 0, 0, 0),
                            parts.cluster().kernel().directory().publicClusterId(),
                            image.level().number(),
                            topics,
                            image.brokerConfigs().cluster(),
                            Map.of(),
                            Map.of()));
            written = topics;
            return true;
        } catch (ObjectStoreException | RequestException e) {
            // Uploads fail for the same reason, and report it.
            LOG.log(Level.DEBUG, "Failed to store the names of tiered topics, will retry: {0}", e.getMessage());
            return false;
        }
    }
}
