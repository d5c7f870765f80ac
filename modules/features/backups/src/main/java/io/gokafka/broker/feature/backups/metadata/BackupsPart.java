package io.gokafka.broker.feature.backups.metadata;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Backup state in the cluster metadata. The running restore owns its topics, and blocks clients and retention on them. */
public final class BackupsPart implements MetadataPart {
    @Override
    public Optional<State> newState() {
        return Optional.of(new BackupsState());
    }

    /** Blocks clients from a topic that is incomplete or about to be replaced. All clients retry on {@code NO_LEADER}. */
    @Override
    public void checkServe(ClusterImage image, ClusterImage.Topic topic) {
        if (BackupsImage.isRestoring(image, topic.id())
                || BackupsImage.of(image).replaces(topic.name())) {
            throw new RequestException(
                    ErrorCode.NO_LEADER,
                    "topic '" + topic.name() + "' is being restored; run 'gokafka backups status' to see the progress");
        }
    }

    /**
     * A restore deletes a replaced topic before creating its own. Without this check, running producers would keep re-creating the topic in
     * between.
     */
    @Override
    public void checkCreate(ClusterImage image, String topic) {
        if (BackupsImage.of(image).replaces(topic) && image.topic(topic).isEmpty()) {
            throw new RequestException(ErrorCode.TOPIC_EXISTS, "topic '" + topic + "' is being restored");
        }
    }

    @Override
    public void checkChange(ClusterImage image, ClusterImage.Topic topic, String what) {
        refuseWhileRestoring(image, topic, "change " + what + " after the restore finishes");
    }

    @Override
    public void checkDeleteCopy(ClusterImage image, ClusterImage.Topic topic) {
        refuseWhileRestoring(image, topic, "wait for the restore to finish, or run 'gokafka backups cancel-restore'");
    }

    @Override
    public boolean keepsCopiesOf(ClusterImage image, UUID owner) {
        return hasOwner(image, owner);
    }

    @Override
    public boolean hasOwner(ClusterImage image, UUID id) {
        return BackupsImage.of(image).isRunning(id);
    }

    private static void refuseWhileRestoring(ClusterImage image, ClusterImage.Topic topic, String advice) {
        if (BackupsImage.isRestoring(image, topic.id())) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "topic '" + topic.name() + "' is being restored: " + advice);
        }
    }

    private static final class BackupsState implements State {
        private BackupsImage image = BackupsImage.EMPTY;

        @Override
        public Map<MetadataPart.Kind, MetadataPart.Reader> readers() {
            return BackupsCodec.READERS;
        }

        @Override
        public void apply(ClusterRecord change) {
            if (change instanceof BackupRecord own) {
                image = image.after(own);
            }
        }

        @Override
        public BackupsImage view() {
            return image;
        }

        @Override
        public List<ClusterRecord> records() {
            return image.records();
        }
    }
}
