package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.FindUnlistedObjects.Missing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** An operator's decisions about one partition, stored as marker objects next to its data. The methods block. */
record OperatorMarkers(TierStore store, TierLog log) {
    private static final String RESUMED = "resumed\n";

    boolean isHeld() throws InterruptedException {
        return store.marked(log, StoredLog.HELD, RESUMED.length())
                .filter(content -> !content.equals(StandardCharsets.UTF_8.encode(RESUMED)))
                .isPresent();
    }

    void endHold() throws InterruptedException {
        try {
            store.delete(log.prefix() + StoredLog.HELD);
        } catch (ObjectStoreException e) {
            if (e.mayPass()) {
                throw e;
            }
            store.mark(log, StoredLog.HELD, StandardCharsets.UTF_8.encode(RESUMED)); // the store forbids deletion
        }
    }

    void accept(Missing loss) throws InterruptedException {
        store.mark(
                log,
                StoredLog.LOST,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(loss.lostEndOffset())
                        .putLong(loss.objects())
                        .flip());
    }

    /** Retention may shorten an accepted loss from its start. Any other loss needs the operator's approval again. */
    Missing withAcceptance(Missing loss) throws InterruptedException {
        boolean isAccepted = store.marked(log, StoredLog.LOST, 2 * Long.BYTES)
                .filter(mark -> mark.remaining() == 2 * Long.BYTES
                        && mark.getLong() == loss.lostEndOffset()
                        && mark.getLong() >= loss.objects())
                .isPresent();
        return new Missing(loss.objects(), loss.firstOffset(), loss.endOffset(), loss.lostEndOffset(), isAccepted);
    }
}
