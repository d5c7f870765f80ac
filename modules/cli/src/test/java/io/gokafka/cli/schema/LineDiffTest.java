package io.gokafka.cli.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class LineDiffTest {
    @Test
    void changesThatAreFarApartGetHunksOfTheirOwn() {
        assertEquals(
                "@@ -1,5 +1,5 @@| a|-b|+B| c| d| e|@@ -8,3 +8,4 @@| h| i| j|+k",
                String.join("|", LineDiff.unified(lines("abcdefghij"), lines("aBcdefghijk"))));
        assertEquals(List.of(), LineDiff.unified(lines("ab"), lines("ab")));
    }

    private static String lines(String letters) {
        return letters.replaceAll("\\w", "$0\n");
    }
}
