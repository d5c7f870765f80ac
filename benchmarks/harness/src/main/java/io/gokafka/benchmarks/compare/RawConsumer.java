package io.gokafka.benchmarks.compare;

import io.gokafka.api.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Fetches partitions from their start, with a consumer's default sizes, and looks only at the batches' offsets. */
public final class RawConsumer {
    private static final int FETCH = 1;
    private static final int VERSION = 4;
    private static final int WAIT_MILLIS = 100;
    private static final int PARTITION_BYTES = 1 << 20;
    private static final int ANSWER_BYTES = 16 << 20;

    private final Led led;
    private final Map<Integer, Long> offsets = new LinkedHashMap<>();

    private RawConsumer(Led led) {
        this.led = led;
        led.partitions().forEach(partition -> offsets.put(partition, 0L));
    }

    /** Reads until an answer is empty after the producers have ended. Gives the bytes that were read. */
    public static CompletableFuture<Long> start(List<Led> brokers, BooleanSupplier producersHaveEnded) {
        return Led.start(brokers, led -> new RawConsumer(led).run(producersHaveEnded));
    }

    private long run(BooleanSupplier producersHaveEnded) throws IOException {
        try (RawConnection connection = new RawConnection(led)) {
            long bytes = 0;
            while (true) {
                boolean isLast = producersHaveEnded.getAsBoolean();
                connection.send(request(isLast ? 0 : WAIT_MILLIS));
                long more = take(connection.receive());
                if (more == 0 && isLast) {
                    return bytes;
                }
                bytes += more;
            }
        }
    }

    private ByteBuffer request(int waitMillis) {
        return RawConnection.request(FETCH, VERSION, offsets.size() * 2 * Long.BYTES, out -> {
            out.putInt(-1).putInt(waitMillis).putInt(1).putInt(ANSWER_BYTES).put((byte)
                    0); // a consumer that reads uncommitted
            RawConnection.putTopic(out, led.topic(), offsets.size());
            offsets.forEach(
                    (partition, offset) -> out.putInt(partition).putLong(offset).putInt(PARTITION_BYTES));
        });
    }

    private long take(ByteBuffer answer) {
        long bytes = 0;
        for (int left = RawConnection.skipTopic(answer.position(answer.position() + Integer.BYTES)); left > 0; left--) {
            int partition = answer.getInt();
            short error = answer.getShort();
            if (error != 0) {
                throw new IllegalStateException(
                        "partition " + partition + " answers a fetch with Kafka's error " + error);
            }
            int aborted = Math.max(
                    0, answer.position(answer.position() + 2 * Long.BYTES).getInt());
            int size = Math.max(
                    0,
                    answer.position(answer.position() + aborted * 2 * Long.BYTES)
                            .getInt());
            bytes += takeBatches(partition, answer.slice(answer.position(), size));
            answer.position(answer.position() + size);
        }
        return bytes;
    }

    /** Kafka may cut the last batch. A partition that has got batches goes to the end of the next request. */
    private int takeBatches(int partition, ByteBuffer records) {
        while (records.remaining() >= RecordBatch.HEADER_SIZE
                && RecordBatch.sizeAt(records, records.position()) <= records.remaining()) {
            RecordBatch batch = RecordBatch.at(records.slice());
            offsets.remove(partition);
            offsets.put(partition, batch.nextOffset());
            records.position(records.position() + batch.sizeInBytes());
        }
        return records.position();
    }
}
