package io.gokafka.harness.pipeline;

import io.gokafka.pipeline.Text;
import io.gokafka.pipeline.Topics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Compares what a reader gets with the output of a run without faults: for each key the same values, in the same order. For one thread. */
final class Output {
    private static final int MAX_VIOLATIONS = 10;

    private record Key(String topic, String key) {}

    private final Map<Key, Queue<String>> expected = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long total;
    private long matched;

    Output(Text text) {
        for (int partition = 0; partition < Text.PARTITIONS; partition++) {
            for (long number = 0; number < text.lines(); number++) {
                expect(text.line(partition, number));
            }
        }
    }

    private void expect(Text.Line line) {
        expect(new Key(Topics.LINES, line.author()), line.text());
        line.words().forEach(word -> expectNextCount(new Key(Topics.WORD_COUNTS, word)));
        long window = line.timestamp() - line.timestamp() % Topics.WINDOW.toMillis();
        expectNextCount(new Key(Topics.WINDOW_COUNTS, line.author() + "@" + window));
        if (line.isTagged()) {
            expect(new Key(Topics.TAGS, line.author()), line.tag());
            expect(new Key(Topics.TAGGED_LINES, line.author()), line.tag() + " " + line.text());
        }
    }

    private void expectNextCount(Key key) {
        expect(key, Integer.toString(values(key).size() + 1));
    }

    private void expect(Key key, String value) {
        values(key).add(value);
        total++;
    }

    private Queue<String> values(Key key) {
        return expected.computeIfAbsent(key, _ -> new ArrayDeque<>());
    }

    /** Takes the next record of a key. Its place in the log is for the report. */
    void read(String topic, String key, String value, String place) {
        Queue<String> values = values(new Key(topic, key));
        if (value.equals(values.peek())) {
            values.remove();
            matched++;
        } else if (violations.size() < MAX_VIOLATIONS) {
            String due = values.isEmpty() ? "nothing" : "'" + values.peek() + "'";
            violations.add(place + " has '" + value + "' for " + key + ", where " + due + " is due");
        }
    }

    /** How many records were the right ones. */
    long matched() {
        return matched;
    }

    /** How many records are still to come. */
    long missing() {
        return total - matched;
    }

    /** The first records that were wrong, repeated, or came after a gap. */
    List<String> violations() {
        return List.copyOf(violations);
    }
}
