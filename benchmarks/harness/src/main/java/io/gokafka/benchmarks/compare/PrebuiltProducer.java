package io.gokafka.benchmarks.compare;

import io.gokafka.api.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.function.LongPredicate;

/**
 * Sends the same ready-made batch again and again, so that the brokers set the pace: 15 records of 1,000 bytes, {@code acks=all}, five requests in flight to
 * each broker, and one batch for each of up to 64 partitions in a request.
 */
public final class PrebuiltProducer {
    private static final int PRODUCE = 0;
    private static final int VERSION = 7;
    private static final int RECORDS = 15;
    private static final int RECORD_BYTES = 1_000;
    private static final int PARTITIONS_OF_A_REQUEST = 64;
    private static final int IN_FLIGHT = 5;
    private static final int TIMEOUT_MILLIS = 30_000;

    private PrebuiltProducer() {}

    /** Produces for a time, and returns the acknowledged bytes. */
    static long runFor(List<Led> brokers, Duration time) throws ExecutionException, InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        return Led.start(brokers, led -> run(led, batch(), _ -> System.nanoTime() < end))
                .get();
    }

    /** Produces at least so many bytes, spread evenly over the partitions. */
    static long fill(List<Led> brokers, long bytes) throws ExecutionException, InterruptedException {
        return fill(brokers, bytes, batch());
    }

    /** The same with another batch. */
    static long fill(List<Led> brokers, long bytes, ByteBuffer batch) throws ExecutionException, InterruptedException {
        long each = bytes
                / brokers.stream().mapToInt(led -> led.partitions().size()).sum();
        return Led.start(
                        brokers,
                        led -> run(
                                led,
                                batch,
                                stored -> stored < each * led.partitions().size()))
                .get();
    }

    /** Sends a batch to each partition, and returns how many partitions took the batch. Throws {@link IllegalStateException} when none did. */
    public static int sendOnce(RawConnection connection, Led led, ByteBuffer batch) throws IOException {
        connection.send(request(led.topic(), led.partitions(), batch));
        return acknowledged(connection.receive());
    }

    /** Sends one batch to each partition. False when the broker does not answer, or refuses a batch. */
    static boolean allTakeABatch(Led led) {
        try (RawConnection connection = new RawConnection(led)) {
            return sendOnce(connection, led, batch()) == led.partitions().size();
        } catch (IOException | IllegalStateException _) {
            return false;
        }
    }

    /** @param goesOn is given the bytes that were acknowledged so far */
    private static long run(Led led, ByteBuffer batch, LongPredicate goesOn) throws IOException {
        List<ByteBuffer> requests = new ArrayList<>();
        for (int from = 0; from < led.partitions().size(); from += PARTITIONS_OF_A_REQUEST) {
            ByteBuffer request = request(
                    led.topic(),
                    led.partitions().subList(from, Math.min(led.partitions().size(), from + PARTITIONS_OF_A_REQUEST)),
                    batch);
            requests.add(
                    ByteBuffer.allocateDirect(request.remaining()).put(request).flip());
        }
        try (RawConnection connection = new RawConnection(led)) {
            long stored = 0;
            int sent = 0;
            for (int answered = 0; ; answered++) {
                while (sent - answered < IN_FLIGHT && goesOn.test(stored)) {
                    connection.send(requests.get(sent++ % requests.size()));
                }
                if (answered == sent) {
                    return stored;
                }
                stored += (long) acknowledged(connection.receive()) * batch.remaining();
            }
        }
    }

    private static ByteBuffer batch() {
        return batch(RECORDS, RECORD_BYTES);
    }

    /** A batch of records with random values, and without keys. */
    public static ByteBuffer batch(int records, int recordBytes) {
        Random random = new Random(1);
        RecordBatchBuilder builder = new RecordBatchBuilder(records * (recordBytes + 100));
        for (int i = 0; i < records; i++) {
            byte[] value = new byte[recordBytes];
            random.nextBytes(value);
            builder.append(System.currentTimeMillis(), null, value, List.of());
        }
        return builder.build().buffer();
    }

    private static ByteBuffer request(String topic, List<Integer> partitions, ByteBuffer batch) {
        return RawConnection.request(
                PRODUCE, VERSION, partitions.size() * (2 * Integer.BYTES + batch.remaining()), out -> {
                    out.putShort((short) -1).putShort((short) -1).putInt(TIMEOUT_MILLIS); // no transaction, acks=all
                    RawConnection.putTopic(out, topic, partitions.size());
                    partitions.forEach(partition ->
                            out.putInt(partition).putInt(batch.remaining()).put(batch.duplicate()));
                });
    }

    /** A refused batch does not count. An answer that refuses all its batches ends the measurement. */
    private static int acknowledged(ByteBuffer answer) {
        int acknowledged = 0;
        short error = 0;
        for (int left = RawConnection.skipTopic(answer); left > 0; left--) {
            error = answer.position(answer.position() + Integer.BYTES).getShort();
            acknowledged += error == 0 ? 1 : 0;
            answer.position(answer.position() + 3 * Long.BYTES);
        }
        if (acknowledged == 0) {
            throw new IllegalStateException("a broker has refused a whole request, with Kafka's error " + error);
        }
        return acknowledged;
    }
}
