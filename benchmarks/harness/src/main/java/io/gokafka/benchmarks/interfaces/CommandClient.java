package io.gokafka.benchmarks.interfaces;

import io.gokafka.kit.process.Image;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** The {@code gokafka} command in a pipe, one record per line. Its times include starting a JVM, which never gets warm. */
record CommandClient(Image image, String address) implements Client {
    private static final int BUFFER_BYTES = 64 << 10;

    @Override
    public void produce(String topic, byte[] value, int records) throws IOException, InterruptedException {
        Process process = start("produce", topic);
        try (OutputStream lines = new BufferedOutputStream(process.getOutputStream(), BUFFER_BYTES)) {
            for (int i = 0; i < records; i++) {
                lines.write(value);
                lines.write('\n');
            }
        }
        awaitSuccess(process);
    }

    @Override
    public void consume(String topic, int records) throws IOException, InterruptedException {
        awaitSuccess(start("consume", topic));
    }

    private Process start(String command, String topic) throws IOException {
        return image.builder(Path.of("").toAbsolutePath(), System.getenv(), command, address, topic)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static void awaitSuccess(Process process) throws IOException, InterruptedException {
        if (process.waitFor() != 0) {
            throw new IOException("the command exited with " + process.exitValue());
        }
    }
}
