package io.gokafka.benchmarks.interfaces;

import java.io.IOException;
import java.time.Duration;
import java.util.function.ToIntFunction;

/** One way to write and read records, with its default settings. Each call connects anew and returns when all records are through. */
interface Client {
    int PARTITIONS = 12;

    /** Writes a value so many times, without keys. */
    void produce(String topic, byte[] value, int records) throws IOException, InterruptedException;

    /** Reads all partitions from their beginning, without a group. */
    void consume(String topic, int records) throws IOException, InterruptedException;

    /** Polls until so many records have arrived. */
    static void pollAll(int records, ToIntFunction<Duration> poll) throws IOException {
        for (int read = 0; read < records; ) {
            int count = poll.applyAsInt(Duration.ofMinutes(1));
            if (count == 0) {
                throw new IOException("only " + read + " of " + records + " records have arrived");
            }
            read += count;
        }
    }
}
