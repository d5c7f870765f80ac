package io.gokafka.broker.feature.share;

import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.memory.Reservation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The records that one fetch has acquired from one queue, with their batches. Single-threaded. */
final class Delivery {
    private final Claim claim;
    private final List<AcquiredBatches.Run> runs = new ArrayList<>();
    private final Map<Long, Record> unpacked = new HashMap<>();
    private final List<Reservation> reservations = new ArrayList<>();
    private long keptUpTo = -1;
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

    /** Keeps the batches of a read that contain claimed offsets. The delivery takes over closing the read. */
    void keep(QueueReader.Read read) {
        List<Acquired> acquired = claim.acquired();
        int next = 0;
        int before = bytes;
        for (int i = 0; i < read.batches().size(); i++) {
            SharePartition.Batch batch = read.batches().get(i);
            while (next < acquired.size() && acquired.get(next).lastOffset() < batch.first()) {
                next++;
            }
            if (next < acquired.size() && acquired.get(next).firstOffset() <= batch.last() && batch.last() > keptUpTo) {
                keptUpTo = batch.last();
                add(read.places().get(i));
            }
        }
        if (bytes == before) {
            read.stored().close();
        }
    }

    /** Keeps an on-heap batch. The delivery takes over closing the reservation. */
    void keep(RecordBatch batch, Reservation memory) {
        if (claim.holder() instanceof Holder.ByReceipt) {
            keep(JobWindow.recordsOf(batch), memory);
            return;
        }
        bytes += batch.sizeInBytes();
        runs.add(new AcquiredBatches.Run(
                new AcquiredBatches.InHeap(LogSlice.of(batch.buffer()), memory), 0, batch.sizeInBytes()));
    }

    /** Keeps unpacked records, of which the claim may hold only some. The delivery takes over closing the reservation. */
    void keep(List<Record> records, Reservation memory) {
        reservations.add(memory);
        for (Record record : records) {
            unpacked.put(record.offset(), record);
            bytes += (int) JobWindow.sizeOf(record);
        }
    }

    /** Empty if the record could not be decoded. */
    Optional<Record> recordAt(long offset) {
        return Optional.ofNullable(unpacked.get(offset));
    }

    /** Frees the memory of the unpacked records. */
    void close() {
        reservations.forEach(Reservation::close);
    }

    private void add(AcquiredBatches.Run batch) {
        bytes += batch.size();
        boolean continues = !runs.isEmpty()
                && runs.getLast().read().equals(batch.read())
                && runs.getLast().position() + runs.getLast().size() == batch.position();
        int from = continues ? runs.removeLast().position() : batch.position();
        runs.add(new AcquiredBatches.Run(batch.read(), from, batch.position() + batch.size() - from));
    }

    /** Hands the batches over to a response. */
    LogSlice records(ShareQueue queue) {
        return new AcquiredBatches(runs, () -> queue.giveBack(claim));
    }

    /** Ends a delivery that will not be sent. */
    void giveBack(ShareQueue queue) {
        runs.forEach(run -> run.read().close());
        queue.giveBack(claim);
    }
}
