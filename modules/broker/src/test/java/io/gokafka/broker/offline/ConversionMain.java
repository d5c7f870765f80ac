package io.gokafka.broker.offline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** The process of {@link ConversionKillTest}. It converts, and blocks at a given step until it is killed. */
final class ConversionMain {
    private ConversionMain() {}

    /** Arguments: directory, storage, step. */
    public static void main(String[] args) throws IOException {
        int step = Integer.parseInt(args[2]);
        AtomicInteger steps = new AtomicInteger();
        World.convert(Path.of(args[0]), args[1], World.at(() -> {
            if (steps.incrementAndGet() == step) {
                System.out.println("here");
                waitForTheEnd();
            }
        }));
        System.out.println("done");
    }

    private static void waitForTheEnd() {
        try {
            System.in.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
