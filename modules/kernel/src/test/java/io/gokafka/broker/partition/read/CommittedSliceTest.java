package io.gokafka.broker.partition.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.storage.LogSlice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommittedSliceTest {
    private final ByteBuffer log = ByteBuffer.allocate(1 << 20);
    private long nextOffset;

    @Test
    void onlyTheBatchesOfAbortedTransactionsAreOmitted() throws IOException {
        write(1);
        write(2);
        write(1);
        end(1, false);
        write(1);
        end(1, true);
        write(1);
        end(1, false);
        end(2, true);

        LogSlice slice = committed(new AbortedTransaction(1, 6), new AbortedTransaction(1, 0));

        assertEquals(List.of("1", "3 marker", "4", "5 marker", "7 marker", "8 marker"), batches(slice));
        ByteBuffer inPieces = ByteBuffer.allocate(slice.size());
        while (inPieces.hasRemaining()) {
            int wanted = Math.min(50, inPieces.remaining());
            ByteArrayOutputStream piece = new ByteArrayOutputStream();
            assertEquals(wanted, slice.transferTo(inPieces.position(), 50, Channels.newChannel(piece)));
            inPieces.put(piece.toByteArray());
        }
        assertEquals(slice.toBuffer(), inPieces.flip());
    }

    @Test
    void anEmptyBatchMovesTheConsumerPastAbortedBatchesAtTheEnd() {
        write(1);
        write(1);

        assertEquals(List.of("1 empty"), batches(committed(new AbortedTransaction(1, 0))));
    }

    @Test
    void aSliceWithManyGapsEndsEarly() {
        for (int i = 0; i < 2 * CommittedSlice.MAX_PARTS; i++) {
            write(1);
            write(2);
        }

        List<String> batches = batches(committed(new AbortedTransaction(1, 0)));

        assertEquals(CommittedSlice.MAX_PARTS, batches.size());
        assertEquals(String.valueOf(2 * CommittedSlice.MAX_PARTS - 1), batches.getLast());
    }

    private void write(long producer) {
        RecordBatchBuilder builder =
                new RecordBatchBuilder(128).producer(producer, (short) 0, 0).transactional();
        builder.append(0, null, new byte[10], List.of());
        append(builder.build());
    }

    private void end(long producer, boolean commits) {
        append(new TransactionMarker(producer, (short) 0, commits, 0, 0).toBatch(0));
    }

    private void append(RecordBatch batch) {
        batch.assign(nextOffset++, 1);
        log.put(batch.buffer());
    }

    private LogSlice committed(AbortedTransaction... aborted) {
        return CommittedSlice.of(LogSlice.of(log.flip()), List.of(aborted));
    }

    private static List<String> batches(LogSlice slice) {
        List<String> batches = new ArrayList<>();
        for (ByteBuffer bytes = slice.toBuffer(); bytes.hasRemaining(); ) {
            RecordBatch batch = RecordBatch.at(bytes);
            batch.verify();
            bytes.position(bytes.position() + batch.sizeInBytes());
            batches.add(batch.baseOffset() + (batch.isControl() ? " marker" : batch.isHole() ? " empty" : ""));
        }
        return batches;
    }
}
