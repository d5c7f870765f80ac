package io.gokafka.benchmarks.aged;

import io.gokafka.benchmarks.compare.Led;
import io.gokafka.benchmarks.compare.RawConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A ready-made Produce request in which the partitions of two topics alternate. So their batches alternate in the shared log too. */
record MixedRequest(ByteBuffer request, long batchBytes) {
    private static final int PRODUCE = 0;
    private static final int VERSION = 7;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final int MAX_BYTES_BESIDE_A_BATCH = 64;

    /** The first topic has at least as many partitions as the second topic. */
    static MixedRequest of(Led first, ByteBuffer firstBatch, Led second, ByteBuffer secondBatch) {
        int batches = first.partitions().size() + second.partitions().size();
        int bytes = first.partitions().size() * firstBatch.remaining()
                + second.partitions().size() * secondBatch.remaining();
        ByteBuffer request =
                RawConnection.request(PRODUCE, VERSION, bytes + batches * MAX_BYTES_BESIDE_A_BATCH, out -> {
                    out.putShort((short) -1).putShort((short) -1); // no transaction, acks=all
                    out.putInt(TIMEOUT_MILLIS).putInt(batches);
                    for (int partition : first.partitions()) {
                        put(out, first.topic(), partition, firstBatch);
                        if (second.partitions().contains(partition)) {
                            put(out, second.topic(), partition, secondBatch);
                        }
                    }
                });
        return new MixedRequest(
                ByteBuffer.allocateDirect(request.remaining()).put(request).flip(), bytes);
    }

    private static void put(ByteBuffer out, String topic, int partition, ByteBuffer batch) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) name.length)
                .put(name)
                .putInt(1)
                .putInt(partition)
                .putInt(batch.remaining())
                .put(batch.duplicate());
    }

    /** Returns the bytes of the batches. Throws when the broker refuses a batch. */
    long send(RawConnection connection) throws IOException {
        connection.send(request);
        ByteBuffer answer = connection.receive();
        for (int topics = answer.getInt(); topics > 0; topics--) {
            int nameBytes = answer.getShort();
            for (int left = answer.position(answer.position() + nameBytes).getInt(); left > 0; left--) {
                int partition = answer.getInt();
                short error = answer.getShort();
                if (error != 0) {
                    throw new IOException(
                            "partition " + partition + " has refused a batch with Kafka's error " + error);
                }
                answer.position(answer.position() + 3 * Long.BYTES);
            }
        }
        return batchBytes;
    }
}
