package io.gokafka.benchmarks.compare;

import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Peer;
import io.gokafka.benchmarks.report.Figures;
import io.gokafka.benchmarks.report.Pairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;

/**
 * Two images of gokafka against each other. Their clusters run side by side and take turns: one is measured, then the other, and the next pair
 * begins with the other. So both see the same machine, and are equally old.
 */
final class Versions {
    private static final int BROKERS = 3;
    private static final String EARLIER = "earlier";
    private static final String PRESENT = "gokafka";

    private final Options options;
    private final Path tools;
    private final Consumer<String> progress;
    private final Figures figures = Figures.toTheFirst(List.of(EARLIER, PRESENT));
    private int failures;

    /** @param tools the folder with the jars of Kafka's tools */
    Versions(Options options, Path tools, Consumer<String> progress) {
        this.options = options;
        this.tools = tools;
        this.progress = progress;
    }

    /** Whether all was measured; what could not be was told. */
    boolean run() throws IOException, InterruptedException {
        for (int round = 1; round <= options.rounds(); round++) {
            Path directory = Files.createTempDirectory(options.directory, "gokafka-compare");
            try (Peer earlier = start(options.against().orElseThrow(), directory.resolve(EARLIER));
                    Peer present = start(options.image, directory.resolve(PRESENT));
                    Round before =
                            new Round(EARLIER, earlier, new Tools(tools, Optional.empty()), figures, options.scale);
                    Round now =
                            new Round(PRESENT, present, new Tools(tools, Optional.empty()), figures, options.scale)) {
                for (Case next : options.cases()) {
                    measure("round " + round + " of " + options.rounds() + ": " + next.title(), next, before, now);
                }
            } finally {
                Directories.delete(directory);
            }
        }
        return failures == 0;
    }

    private static Peer start(Path image, Path directory) throws IOException, InterruptedException {
        return Peer.gokafka(image, Files.createDirectory(directory), BROKERS, Map.of(), Optional.empty());
    }

    private void measure(String what, Case next, Round before, Round now) throws InterruptedException {
        try {
            if (!(next instanceof LifeCase)) {
                progress.accept(what + ", warm-up");
                before.warmUp(next);
                now.warmUp(next);
            }
            for (int pair = 1; pair <= options.pairs; pair++) {
                progress.accept(what + ", pair " + pair + " of " + options.pairs);
                figures.nextRound();
                next.measure(pair % 2 == 1 ? before : now);
                next.measure(pair % 2 == 1 ? now : before);
            }
        } catch (IOException | ExecutionException | IllegalStateException | KafkaException e) {
            failures++;
            progress.accept(what + ": could not be measured: " + e.getMessage());
        }
    }

    /** What was found, as a table in Markdown. */
    String report() {
        String failed = failures == 0 ? "" : failures + " measurements failed, and are missing.\n";
        return "Machine: " + Machine.description(options.directory) + "; clients and brokers on it together.\n"
                + EARLIER + ": " + options.against().orElseThrow() + "; " + PRESENT + ": " + options.image + ".\n"
                + "Medians, and ratios made within a pair. \"differs\": so many pairs on one side of 1 are chance in at most one of 20 cases;"
                + " less than six pairs cannot tell.\n" + failed + "\n"
                + new Pairs(figures, figures.ratios().getFirst()).table();
    }
}
