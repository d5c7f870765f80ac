package io.gokafka.distribution.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.TestCluster;
import io.gokafka.kit.process.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The commands of pages of the manual. A test must run all of them, in the pages' order. */
final class GuideCommands {
    private final Deque<String> left;
    private final TestCluster cluster;
    private final Map<String, String> words;

    /**
     * @param cluster gets the commands that name no broker
     * @param words replaces the page's addresses and files
     */
    GuideCommands(List<String> pages, TestCluster cluster, Map<String, String> words) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String page : pages) {
            lines.addAll(Files.readAllLines(Path.of("../docs", page)));
        }
        this.left = new ArrayDeque<>(lines.stream()
                .filter(line -> line.matches(" {4,}gokafka .*"))
                .map(line -> line.strip().substring("gokafka ".length()))
                .toList());
        this.cluster = cluster;
        this.words = words;
    }

    /** Runs the next commands, which must begin with these words, and must succeed. */
    void run(String... beginnings) throws IOException, InterruptedException {
        for (String beginning : beginnings) {
            Image.Result result = attempt(beginning);
            assertEquals(0, result.exit(), () -> beginning + ": " + result);
        }
    }

    Image.Result attempt(String beginning) throws IOException, InterruptedException {
        return execute(next(beginning));
    }

    /** Takes the next command, which must begin with these words. */
    String next(String beginning) {
        String command = left.removeFirst();
        assertTrue(command.startsWith(beginning), () -> "the page goes on with: " + command);
        return command;
    }

    Image.Result execute(String command) throws IOException, InterruptedException {
        return cluster.attempt(Stream.of(command.split(" +"))
                .map(word -> words.getOrDefault(word, word.replace("'", "")))
                .toArray(String[]::new));
    }

    void assertAllRun() {
        assertEquals(List.of(), List.copyOf(left));
    }
}
