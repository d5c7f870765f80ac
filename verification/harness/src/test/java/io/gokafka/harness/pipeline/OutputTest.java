package io.gokafka.harness.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.pipeline.Text;
import io.gokafka.pipeline.Topics;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputTest {
    private static final Text TEXT = new Text(7, 0, 10, 1_000);

    private final Output output = new Output(TEXT);

    private void readCounts(String word, String... counts) {
        for (String count : counts) {
            output.read(Topics.WORD_COUNTS, word, count, "the log");
        }
    }

    @Test
    void recordsAreMissingUntilTheyAreRead() {
        readCounts("word1", "1", "2", "3");

        assertEquals(List.of(), output.violations());
        // 2,000 lines, each with four word counts and a window count; 400 tags, each with its join
        assertEquals(2_000 * 6 + 400 * 2 - 3, output.missing());
    }

    @Test
    void duplicateIsFound() {
        readCounts("word1", "1", "2", "2", "3");

        assertEquals(List.of("the log has '2' for word1, where '3' is due"), output.violations());
    }

    @Test
    void gapIsFound() {
        readCounts("word1", "1", "3");

        assertEquals(List.of("the log has '3' for word1, where '2' is due"), output.violations());
    }

    @Test
    void recordWithoutInputIsFound() {
        readCounts("other", "1");

        assertEquals(List.of("the log has '1' for other, where nothing is due"), output.violations());
    }
}
