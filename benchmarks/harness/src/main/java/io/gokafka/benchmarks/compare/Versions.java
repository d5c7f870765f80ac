package io.gokafka.benchmarks.compare;

import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Peer;
import io.gokafka.benchmarks.peer.TlsFolder;
import io.gokafka.benchmarks.report.Pairs;
import io.gokafka.benchmarks.report.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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

    private final Results results = Results.toTheFirst(List.of(EARLIER, PRESENT));
    private final Turns turns;

    /** @param tools the folder with the jars of Kafka's tools */
    Versions(Options options, Path tools, Consumer<String> progress) {
        this.options = options;
        this.tools = tools;
        this.turns = new Turns(results, options.warmUpLimit(), progress);
    }

    /** Whether all was measured; what could not be was told. */
    boolean run() throws IOException, InterruptedException {

        for (int round = 1; round <= options.rounds(); round++) {
            Path directory = Files.createTempDirectory(options.directory, "gokafka-compare");
            Optional<TlsFolder> tls = options.tls
                    ? Optional.of(TlsFolder.make(options.image, directory.resolve("tls")))
                    : Optional.empty();
            try (Round before = start(EARLIER, options.against().orElseThrow(), directory, tls);
                    Round now = start(PRESENT, options.image, directory, tls)) {
                for (Case next : options.cases()) {
                    turns.measure(next, List.of(before, now), options.pairs);
                }
            } finally {
                Directories.delete(directory);
            }
        }
        return turns.flaws().isEmpty();
    }

    private Round start(String title, Path image, Path directory, Optional<TlsFolder> tls)
            throws IOException, InterruptedException {
        Map<String, String> settings = new HashMap<>();
        if (!options.storage.isEmpty()) {
            settings.put("storage", options.storage);
        }
        if (!options.consensus.isEmpty() && title.equals(PRESENT)) {
            settings.put("consensus", options.consensus);
        }
        return new Round(
                title,
                Peer.gokafka(image, directory.resolve(title), BROKERS, settings, tls),
                () -> Peer.singleGokafka(image, Files.createTempDirectory(directory, "single"), settings),
                new Tools(tools, tls),
                options.scale);
    }

    /** What was found, as a table in Markdown. */
    String report() {

        return "Machine: " + Machine.description(options.directory) + "; clients and brokers on it together.\n"
                + EARLIER + ": " + options.against().orElseThrow() + "; " + PRESENT + ": " + options.image
                + (options.consensus.isEmpty() ? "" : " with consensus=" + options.consensus) + ".\n"
                + "Medians, and ratios made within a pair. \"differs\": so many pairs on one side of 1 are chance in at most one of 20 cases;"
                + " less than six pairs cannot tell.\n" + Report.listed(turns.flaws()) + "\n"
                + new Pairs(results, results.ratios().getFirst()).table();
    }
}
