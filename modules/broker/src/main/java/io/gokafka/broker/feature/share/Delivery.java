package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The records that one fetch has acquired of one queue, with their batches. For one thread. */
final class Delivery {
    private final Claim claim;
    private final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();
    private int bytes;

    Delivery(Claim claim) {
        this.claim = claim;
    }

    Claim claim() {
        return claim;
    }

    int bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return claim.count() == 0;
    }

    /** Keeps those batches of a read of which the claim has offsets. */
    void keep(QueueReader.Read read) {
        List<Acquired> acquired = claim.acquired();
        int next = 0;
        for (int i = 0; i < read.batches().size(); i++) {
            SharePartition.Batch batch = read.batches().get(i);
            while (next < acquired.size() && acquired.get(next).lastOffset() < batch.first()) {
                next++;
            }
            if (next < acquired.size()
                    && acquired.get(next).firstOffset() <= batch.last()
                    && batches.putIfAbsent(batch.first(), read.bytes().get(i)) == null) {
                bytes += read.bytes().get(i).remaining();
            }
        }
    }

    LogSlice records() {
        if (batches.size() == 1) {
            return LogSlice.of(batches.firstEntry().getValue());
        }
        ByteBuffer all = ByteBuffer.allocate(bytes);
        batches.values().forEach(batch -> all.put(batch.duplicate()));
        return LogSlice.of(all.flip());
    }
}
