package io.gokafka.cli.command.groups;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.GokafkaClient;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The start of the key of a job that other jobs are waiting for. Queue statistics do not include keys, so it is read with an ordinary
 * fetch, which requires permission to read the topic.
 *
 * @param text Base64 if the key is not UTF-8
 * @param size the whole key's size in bytes
 */
public record BlockingKey(String text, boolean isBase64, int size) {
    private static final int MAX_BYTES = 100;
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    /** Empty if the user may not read the job, it has been deleted, or the leader does not respond. */
    static Optional<BlockingKey> read(GokafkaClient client, QueueFigures stats) {
        long offset = stats.keyWaits().orElseThrow().blockingOffset();
        Fetch.Partition wanted = new Fetch.Partition(stats.topic(), stats.partition(), offset, 1);
        try (Fetch.Result result = client.ask(new Fetch(List.of(wanted), 1, 1, MAX_WAIT, false))) {
            for (RecordBatch batch :
                    RecordBatches.in(result.partitions().getFirst().records().toBuffer())) {
                batch.verify();
                for (Record record : batch.records()) {
                    if (record.offset() == offset) {
                        return Optional.ofNullable(record.key()).map(BlockingKey::of);
                    }
                }
            }
            return Optional.empty();
        } catch (RequestException | InvalidBatchException _) {
            return Optional.empty(); // the statistics are still useful without the key
        }
    }

    private static BlockingKey of(byte[] key) {
        byte[] start = Arrays.copyOf(key, Math.min(key.length, MAX_BYTES));
        CharBuffer text = CharBuffer.allocate(start.length);
        boolean isWhole = start.length == key.length; // truncation may split a character
        return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(start), text, isWhole)
                        .isError()
                ? new BlockingKey(Base64.getEncoder().encodeToString(start), true, key.length)
                : new BlockingKey(text.flip().toString(), false, key.length);
    }

    boolean isCut() {
        return size > MAX_BYTES;
    }
}
